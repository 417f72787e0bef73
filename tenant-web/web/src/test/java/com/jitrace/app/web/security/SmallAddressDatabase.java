package com.jitrace.app.web.security;

import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;

/** Writes an MMDB file of IPv4 networks with 24 bits, after the MaxMind DB File Format Specification 2.0. */
final class SmallAddressDatabase {
    private static final int NETWORK_BITS = 24;
    private static final int SEPARATOR_BYTES = 16;
    private static final int NO_ENTRY = Integer.MAX_VALUE;
    private static final int TEXT = 2;
    private static final int DOUBLE = 3;
    private static final int UINT16 = 5;
    private static final int UINT32 = 6;
    private static final int MAP = 7;
    private static final int UINT64 = 9;
    private static final int ARRAY = 11;

    /** The two branches of each node: another node, NO_ENTRY, or an entry's offset with its bits inverted. */
    private final List<int[]> nodes = new ArrayList<>();

    private final ByteArrayOutputStream entries = new ByteArrayOutputStream();

    SmallAddressDatabase() {
        newNode();
    }

    /** @param network like 198.51.100 */
    SmallAddressDatabase with(String network, Map<String, ?> entry) {
        int bits = Arrays.stream(network.split("\\.", -1))
                .mapToInt(Integer::parseInt)
                .reduce(0, (high, low) -> high << 8 | low);
        int[] node = nodes.getFirst();
        for (int shift = NETWORK_BITS - 1; shift > 0; shift--) {
            int branch = bits >> shift & 1;
            if (node[branch] == NO_ENTRY) {
                node[branch] = newNode();
            }
            node = nodes.get(node[branch]);
        }
        node[bits & 1] = ~entries.size();
        write(entries, entry);
        return this;
    }

    private int newNode() {
        nodes.add(new int[] {NO_ENTRY, NO_ENTRY});
        return nodes.size() - 1;
    }

    /** Where the first entry begins in {@link #bytes}. */
    int firstEntry() {
        return 2 * Integer.BYTES * nodes.size() + SEPARATOR_BYTES;
    }

    byte[] bytes() {
        ByteBuffer tree = ByteBuffer.allocate(firstEntry());
        nodes.stream().flatMapToInt(Arrays::stream).map(this::stored).forEach(tree::putInt);
        ByteArrayOutputStream file = new ByteArrayOutputStream();
        file.writeBytes(tree.array());
        file.writeBytes(entries.toByteArray());
        file.writeBytes("\u00ab\u00cd\u00efMaxMind.com".getBytes(StandardCharsets.ISO_8859_1));
        write(
                file,
                Map.of(
                        "binary_format_major_version",
                        (short) 2,
                        "binary_format_minor_version",
                        (short) 0,
                        "build_epoch",
                        1L,
                        "database_type",
                        "Test-City",
                        "description",
                        Map.of("en", "for tests"),
                        "ip_version",
                        (short) 4,
                        "languages",
                        List.of("en"),
                        "node_count",
                        nodes.size(),
                        "record_size",
                        (short) Integer.SIZE));
        return file.toByteArray();
    }

    private int stored(int branch) {
        if (branch == NO_ENTRY) {
            return nodes.size();
        }
        return branch < 0 ? nodes.size() + SEPARATOR_BYTES + ~branch : branch;
    }

    private static void write(ByteArrayOutputStream out, Object value) {
        switch (value) {
            case String text -> field(out, TEXT, text.getBytes(StandardCharsets.UTF_8));
            case Double number ->
                field(out, DOUBLE, ByteBuffer.allocate(8).putDouble(number).array());
            case Short number ->
                field(out, UINT16, ByteBuffer.allocate(2).putShort(number).array());
            case Integer number ->
                field(out, UINT32, ByteBuffer.allocate(4).putInt(number).array());
            case Long number ->
                field(out, UINT64, ByteBuffer.allocate(8).putLong(number).array());
            case List<?> list -> {
                head(out, ARRAY, list.size());
                list.forEach(element -> write(out, element));
            }
            case Map<?, ?> map -> {
                head(out, MAP, map.size());
                map.forEach((key, element) -> {
                    write(out, key);
                    write(out, element);
                });
            }
            default -> throw new IllegalArgumentException("no type for " + value);
        }
    }

    private static void field(ByteArrayOutputStream out, int type, byte[] content) {
        head(out, type, content.length);
        out.writeBytes(content);
    }

    /** For sizes up to 28. */
    private static void head(ByteArrayOutputStream out, int type, int size) {
        out.write(type > MAP ? size : type << 5 | size);
        if (type > MAP) {
            out.write(type - MAP);
        }
    }
}
