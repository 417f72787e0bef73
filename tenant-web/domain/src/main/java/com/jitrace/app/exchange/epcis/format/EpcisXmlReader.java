package com.jitrace.app.exchange.epcis.format;

import java.io.CharConversionException;
import java.io.IOException;
import java.io.InputStream;
import java.io.UnsupportedEncodingException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.xml.XMLConstants;
import javax.xml.parsers.ParserConfigurationException;
import javax.xml.parsers.SAXParserFactory;
import javax.xml.validation.Schema;
import javax.xml.validation.SchemaFactory;
import javax.xml.validation.ValidatorHandler;
import org.xml.sax.Attributes;
import org.xml.sax.InputSource;
import org.xml.sax.Locator;
import org.xml.sax.SAXException;
import org.xml.sax.SAXParseException;
import org.xml.sax.XMLReader;
import org.xml.sax.ext.DefaultHandler2;
import org.xml.sax.helpers.AttributesImpl;
import org.xml.sax.helpers.NamespaceSupport;
import org.xml.sax.helpers.XMLFilterImpl;

/** Cuts an XML document into its events while GS1's schema of its version checks it. */
final class EpcisXmlReader extends XMLFilterImpl {
    private static final Pattern ROOT =
            Pattern.compile("urn:epcglobal:epcis(?:-query)?:xsd:([12]) EPCIS(?:Query)?Document");
    private static final Pattern EVENT_LIST =
            Pattern.compile("\\w+/EPCISBody/(QueryResults/resultsBody/)?EventList(/extension)*");
    private static final Schema VERSION_1 = schema("/xsd/1_2_0/EPCglobal-epcis-query-1_2.xsd");
    private static final Schema VERSION_2 = schema("/xsd/2_0_0/EPCglobal-epcis-query-2_0.xsd");

    private final LimitedEpcisDocumentStream limits;
    private final EpcisDocument document;
    private final NamespaceSupport inScope = new NamespaceSupport();
    private final Map<String, String> declared = new TreeMap<>();
    private final List<String> path = new ArrayList<>();
    private final StringBuilder event = new StringBuilder();
    /** 0 outside events. */
    private int eventDepth;

    private String eventFault = "";
    private Optional<Locator> locator = Optional.empty();

    EpcisXmlReader(LimitedEpcisDocumentStream limits, EpcisDocument document) {
        this.limits = limits;
        this.document = document;
    }

    /** The schema of queries includes that of events. */
    private static Schema schema(String resource) {
        try {
            SchemaFactory factory = SchemaFactory.newDefaultInstance();
            factory.setProperty(XMLConstants.ACCESS_EXTERNAL_SCHEMA, "file,jar:file");
            return factory.newSchema(Objects.requireNonNull(EpcisXmlReader.class.getResource(resource), resource));
        } catch (SAXException e) {
            throw new IllegalStateException("cannot read " + resource, e);
        }
    }

    void read(InputStream in) throws IOException {
        try {
            XMLReader parser =
                    SAXParserFactory.newDefaultNSInstance().newSAXParser().getXMLReader();
            parser.setFeature("http://apache.org/xml/features/nonvalidating/load-external-dtd", false);
            parser.setProperty(XMLConstants.ACCESS_EXTERNAL_DTD, "");
            parser.setProperty("http://xml.org/sax/properties/declaration-handler", new NoDeclarations());
            setParent(parser);
            parse(new InputSource(in));
        } catch (SAXParseException e) {
            throw EpcisException.invalid(described(e));
        } catch (SAXException | CharConversionException | UnsupportedEncodingException e) {
            throw EpcisException.invalid("The XML or its encoding cannot be read: " + e.getMessage());
        } catch (ParserConfigurationException e) {
            throw new IllegalStateException("the JDK's XML parser is missing", e);
        }
    }

    /** Some of GS1's examples have an empty DOCTYPE, so only what it declares is refused. */
    private static final class NoDeclarations extends DefaultHandler2 {
        @Override
        public void internalEntityDecl(String name, String value) {
            throw refusal();
        }

        @Override
        public void externalEntityDecl(String name, String publicId, String systemId) {
            throw refusal();
        }

        @Override
        public void attributeDecl(String element, String name, String type, String mode, String value) {
            throw refusal();
        }

        private static EpcisException refusal() {
            return EpcisException.invalid("Entities and other declarations are not taken. Remove the DOCTYPE.");
        }
    }

    @Override
    public void skippedEntity(String name) {
        throw NoDeclarations.refusal();
    }

    private static String described(SAXParseException e) {
        return "Line " + e.getLineNumber() + ": " + e.getMessage();
    }

    @Override
    public void error(SAXParseException e) throws SAXException {
        if (eventDepth == 0) {
            throw e;
        }
        limits.schemaError();
        if (eventFault.isEmpty()) {
            eventFault = described(e);
        }
    }

    @Override
    public void startPrefixMapping(String prefix, String uri) {
        limits.name(prefix);
        limits.name(uri);
        declared.put(prefix, uri);
    }

    @Override
    public void processingInstruction(String target, String data) {
        limits.name(target);
    }

    @Override
    public void startElement(String uri, String localName, String qName, Attributes attributes) throws SAXException {
        limits.value(path.size() + 1);
        limits.name(qName);
        for (int at = 0; at < attributes.getLength(); at++) {
            limits.name(attributes.getQName(at));
        }
        if (path.isEmpty() && uri.isEmpty() && localName.endsWith("Event")) {
            beginEnvelope();
        } else if (path.isEmpty()) {
            beginValidation(uri, localName);
        }
        inScope.pushContext();
        for (Map.Entry<String, String> one : declared.entrySet()) {
            inScope.declarePrefix(one.getKey(), one.getValue());
            super.startPrefixMapping(one.getKey(), one.getValue());
        }
        super.startElement(uri, localName, qName, attributes);
        if (eventDepth == 0
                && !localName.equals("extension")
                && EVENT_LIST.matcher(String.join("/", path)).matches()) {
            eventDepth = path.size() + 1;
            eventFault = uri.isEmpty() ? "" : qName + " is none of the five event types of EPCIS.";
            inScope.getPrefixes().asIterator().forEachRemaining(prefix -> declared.put(prefix, inScope.getURI(prefix)));
            declared.remove("xml");
        }
        if (eventDepth > 0) {
            writeStart(qName, attributes);
        } else if (localName.equals("VocabularyElement")) {
            document.noteMasterData();
        }
        declared.clear();
        path.add(localName);
    }

    private void writeStart(String name, Attributes attributes) {
        event.append('<').append(name);
        declared.forEach((prefix, uri) ->
                event.append(EpcisXmlWriter.attribute(prefix.isEmpty() ? "xmlns" : "xmlns:" + prefix, uri)));
        for (int at = 0; at < attributes.getLength(); at++) {
            limits.value(path.size());
            event.append(EpcisXmlWriter.attribute(attributes.getQName(at), attributes.getValue(at)));
        }
        event.append('>');
    }

    /** The schema knows an event only inside a document. */
    private void beginEnvelope() throws SAXException {
        String namespace = "urn:epcglobal:epcis:xsd:2";
        AttributesImpl required = new AttributesImpl();
        required.addAttribute("", "schemaVersion", "schemaVersion", "CDATA", "2.0");
        required.addAttribute("", "creationDate", "creationDate", "CDATA", Instant.EPOCH.toString());
        beginValidation(namespace, "EPCISDocument");
        for (String name : List.of("EPCISDocument", "EPCISBody", "EventList")) {
            super.startElement(
                    path.isEmpty() ? namespace : "", name, name, path.isEmpty() ? required : new AttributesImpl());
            path.add(name);
        }
    }

    private void beginValidation(String uri, String name) throws SAXException {
        Matcher root = ROOT.matcher(uri + " " + name);
        if (!root.matches()) {
            throw EpcisException.invalid(
                    "The root must be an EPCISDocument or EPCISQueryDocument of version 2.0 or 1.2, or an event without a namespace, not {"
                            + uri + "}" + name + ".");
        }
        ValidatorHandler validator = (root.group(1).equals("1") ? VERSION_1 : VERSION_2).newValidatorHandler();
        validator.setProperty(XMLConstants.ACCESS_EXTERNAL_SCHEMA, "");
        // or the validator keeps the message of each error until the document ends
        validator.setFeature("http://apache.org/xml/features/validation/schema/augment-psvi", false);
        validator.setErrorHandler(this);
        locator.ifPresent(validator::setDocumentLocator);
        validator.startDocument();
        setContentHandler(validator);
    }

    @Override
    public void setDocumentLocator(Locator ofParser) {
        locator = Optional.of(ofParser);
    }

    @Override
    public void characters(char[] text, int start, int length) throws SAXException {
        super.characters(text, start, length);
        if (eventDepth > 0) {
            event.append(EpcisXmlWriter.escaped(new String(text, start, length)));
        }
    }

    @Override
    public void endElement(String uri, String localName, String qName) throws SAXException {
        super.endElement(uri, localName, qName);
        if (eventDepth > 0) {
            event.append("</").append(qName).append('>');
        }
        if (eventDepth == path.size()) {
            limits.eventEnded();
            limits.keep(event.length());
            document.add(event.toString(), eventFault);
            event.setLength(0);
            eventDepth = 0;
        }
        path.removeLast();
        inScope.popContext();
    }
}
