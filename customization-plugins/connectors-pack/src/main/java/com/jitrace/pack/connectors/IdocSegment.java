package com.jitrace.pack.connectors;

import java.util.List;
import java.util.stream.Stream;

/**
 * A segment of an IDoc in XML, or one of its fields.
 *
 * @param characters the text of the whole document, of which this element has the part from start to end
 */
record IdocSegment(String name, List<IdocSegment> children, CharSequence characters, int start, int end) {
    static IdocSegment parse(byte[] file) {
        return IdocReader.read(file);
    }

    /** At any depth. */
    Stream<IdocSegment> all(String wanted) {
        Stream.Builder<IdocSegment> found = Stream.builder();
        collect(wanted, found);
        return found.build();
    }

    private void collect(String wanted, Stream.Builder<IdocSegment> found) {
        for (IdocSegment child : children) {
            if (child.name.equals(wanted)) {
                found.add(child);
            }
            child.collect(wanted, found);
        }
    }

    /** A field of this segment itself, or "". */
    String field(String wanted) {
        return children.stream()
                .filter(child -> child.name.equals(wanted))
                .map(IdocSegment::text)
                .findFirst()
                .orElse("");
    }

    String text() {
        return characters.subSequence(start, end).toString().strip();
    }
}
