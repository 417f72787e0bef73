package com.jitrace.pack.connectors;

import com.jitrace.spi.connector.ConnectorFault;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import javax.xml.parsers.ParserConfigurationException;
import javax.xml.parsers.SAXParser;
import javax.xml.parsers.SAXParserFactory;
import org.xml.sax.Attributes;
import org.xml.sax.SAXException;
import org.xml.sax.helpers.DefaultHandler;

/** Reads XML into {@link IdocSegment}s, and counts while it reads. A DOM would take up to forty times the size of the file. */
final class IdocReader extends DefaultHandler {
    private static final int ELEMENTS_MAX = 1_000_000;

    /** The parser keeps each different name until the document ends. */
    private static final int NAMES_MAX = 10_000;

    private record OpenElement(int start, List<IdocSegment> children) {}

    private final StringBuilder characters = new StringBuilder();
    private final Deque<OpenElement> open = new ArrayDeque<>();
    private final Set<String> names = new HashSet<>();
    private int elements;

    private IdocReader() {
        open.push(new OpenElement(0, new ArrayList<>()));
    }

    /** Returns the root element. */
    static IdocSegment read(byte[] file) {
        try {
            SAXParserFactory factory = SAXParserFactory.newDefaultNSInstance();
            factory.setFeature("http://apache.org/xml/features/disallow-doctype-decl", true);
            SAXParser parser = factory.newSAXParser();
            parser.setProperty("jdk.xml.maxElementDepth", "32");
            IdocReader reader = new IdocReader();
            parser.parse(new ByteArrayInputStream(file), reader);
            return reader.open.pop().children().getFirst();
        } catch (SAXException | IOException e) {
            throw new ConnectorFault("fault.no-xml", String.valueOf(e.getMessage()));
        } catch (ParserConfigurationException e) {
            throw new IllegalStateException("the JDK's parser has these features", e);
        }
    }

    @Override
    public void startElement(String uri, String localName, String qName, Attributes attributes) {
        if (++elements > ELEMENTS_MAX) {
            throw tooLarge();
        }
        count(qName);
        for (int index = 0; index < attributes.getLength(); index++) {
            count(attributes.getQName(index));
        }
        open.push(new OpenElement(characters.length(), new ArrayList<>()));
    }

    @Override
    public void characters(char[] text, int start, int length) {
        characters.append(text, start, length);
    }

    @Override
    public void endElement(String uri, String localName, String qName) {
        OpenElement ended = open.pop();
        open.getFirst()
                .children()
                .add(new IdocSegment(
                        localName, List.copyOf(ended.children()), characters, ended.start(), characters.length()));
    }

    @Override
    public void startPrefixMapping(String prefix, String uri) {
        count(prefix);
        count(uri);
    }

    @Override
    public void processingInstruction(String target, String data) {
        count(target);
    }

    private void count(String name) {
        if (names.add(name) && names.size() > NAMES_MAX) {
            throw tooLarge();
        }
    }

    private static ConnectorFault tooLarge() {
        return new ConnectorFault("fault.large-xml", String.valueOf(ELEMENTS_MAX), String.valueOf(NAMES_MAX));
    }
}
