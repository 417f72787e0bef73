package com.jitrace.app.goods.media.kind;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.LongPredicate;

/**
 * Checks an MP4 video (ISO/IEC 14496-12), or the QuickTime one of an iPhone, which has the same boxes: the boxes must fill the file without a gap, with the file type first and a movie with a video track whose
 * chunks are all in the file; a recorded place is refused.
 */
final class Mp4Validator {
    private static final Set<String> BRANDS = Set.of(
            "isom", "iso2", "iso3", "iso4", "iso5", "iso6", "iso7", "iso8", "iso9", "mp41", "mp42", "avc1", "M4V ",
            "MSNV", "dash", "qt  ");
    private static final Set<String> TOP = Set.of(
            "ftyp", "moov", "mdat", "free", "skip", "uuid", "moof", "mfra", "sidx", "ssix", "styp", "pdin", "meta",
            "wide", "emsg", "prft", "udta");
    private static final Set<String> HOLDERS = Set.of("moov", "trak", "mdia", "minf", "stbl", "udta");
    private static final Set<String> PLACES = Set.of("\u00A9xyz", "loci", "gps ", "GPS ", "gps0", "gpsa", "udat");

    /** Of Apple, of iTunes lists, and of XMP. */
    private static final List<String> PLACE_KEYS =
            List.of("com.apple.quicktime.location", "\u00A9xyz", "GPSLatitude", "GpsLatitude", "GPSCoordinates");

    /** Tracks in which action cameras and drones record their way. */
    private static final Set<String> PLACE_TRACKS = Set.of("gpmd", "camm", "rtmd", "djmd");

    private static final Set<String> WITH_KEYS = Set.of("meta", "meco", "uuid", "XMP_", "sefd");

    private static final int HEAD_BYTES = 8;
    private static final int LONG_HEAD_BYTES = 16;
    private static final int DEPTH_MAX = 8;
    private static final int BOXES_MAX = 10_000;

    private final FileBytes file;
    private int boxes;
    private boolean movie;
    private boolean data;
    private boolean video;
    private Optional<MediaRefusalReason> fault = Optional.empty();

    /** A box; {@code end} is the place after its last byte. */
    private record Box(String type, long start, long content, long end) {}

    Mp4Validator(FileBytes file) {
        this.file = file;
    }

    static boolean begins(FileBytes file) {
        long size = file.number(0, 4);
        if (!file.word(4, 4).equals("ftyp") || size < LONG_HEAD_BYTES || size > 1_024) {
            return false;
        }
        for (long brand = HEAD_BYTES; brand + 4 <= Math.min(size, file.length()); brand += 4) {
            // the second word is a version, not a brand
            if (brand != HEAD_BYTES + 4 && BRANDS.contains(file.word(brand, 4))) {
                return true;
            }
        }
        return false;
    }

    Optional<MediaRefusalReason> fault() {
        for (long place = 0; place < file.length() && fault.isEmpty(); ) {
            Box box = box(place, file.length());
            // cameras add boxes of their own; an appended file does not begin with a size that fits and a name
            boolean whole = box.end() > place
                    && box.end() <= file.length()
                    && box.type().chars().allMatch(c -> c >= ' ' && c <= '~');
            if (!TOP.contains(box.type()) && !whole) {
                return Optional.of(
                        file.length() - place < HEAD_BYTES ? MediaRefusalReason.CUT_OFF : MediaRefusalReason.TRAILING);
            } else if (box.end() > file.length()) {
                return Optional.of(MediaRefusalReason.CUT_OFF);
            }
            top(box);
            place = box.end();
        }
        if (fault.isPresent()) {
            return fault;
        } else if (!movie || !data) {
            return Optional.of(MediaRefusalReason.CUT_OFF);
        }
        return video ? Optional.empty() : Optional.of(MediaRefusalReason.UNKNOWN);
    }

    private void top(Box box) {
        movie |= box.type().equals("moov");
        data |= box.type().equals("mdat");
        // a size of 0 means "to the end of the file", with which an incomplete file cannot be recognised
        if (box.end() <= box.start()) {
            fault = Optional.of(MediaRefusalReason.DAMAGED);
        } else if (box.type().equals("moov")
                || box.type().equals("udta")
                || WITH_KEYS.contains(box.type())
                || PLACES.contains(box.type())) {
            inside(box, 0);
        }
    }

    private Box box(long place, long limit) {
        long size = file.number(place, 4);
        String type = file.word(place + 4, 4);
        boolean isLong = size == 1;
        long bytes = isLong ? file.number(place + HEAD_BYTES, 8) : size;
        long head = isLong ? LONG_HEAD_BYTES : HEAD_BYTES;
        boolean sound = bytes >= head && bytes <= Long.MAX_VALUE - place && place + HEAD_BYTES <= limit;
        return new Box(type, place, place + head, sound ? place + bytes : place);
    }

    /** Checks the content of the boxes that matter. */
    private void inside(Box holder, int depth) {
        if (WITH_KEYS.contains(holder.type())) {
            meta(holder);
        } else if (holder.type().equals("hdlr")) {
            video |= file.word(holder.content() + 8, 4).equals("vide");
        } else if (holder.type().equals("stco") || holder.type().equals("co64")) {
            chunks(holder, holder.type().equals("stco") ? 4 : 8);
        } else if (PLACES.contains(holder.type())
                || (holder.type().equals("stsd") && PLACE_TRACKS.contains(file.word(holder.content() + 12, 4)))) {
            fault = Optional.of(MediaRefusalReason.PLACE);
        } else if (HOLDERS.contains(holder.type())) {
            children(holder, depth);
        }
    }

    private void children(Box holder, int depth) {
        for (long place = holder.content(); place + HEAD_BYTES <= holder.end() && fault.isEmpty(); ) {
            Box box = box(place, holder.end());
            if (holder.type().equals("udta") && file.number(place, 4) == 0) {
                // QuickTime ends this list with a zero
                return;
            }
            boolean sound = box.end() > place && box.end() <= holder.end();
            if (!sound || depth >= DEPTH_MAX || ++boxes > BOXES_MAX) {
                fault = Optional.of(MediaRefusalReason.DAMAGED);
                return;
            }
            inside(box, depth + 1);
            place = box.end();
        }
    }

    /** Checks that the chunks of a track are in the file. This finds files that were cut between two boxes. */
    private void chunks(Box table, int width) {
        long count = file.number(table.content() + 4, 4);
        long first = table.content() + HEAD_BYTES;
        if (count < 0 || first + count * width > table.end()) {
            fault = Optional.of(MediaRefusalReason.DAMAGED);
            return;
        }
        LongPredicate outside = at -> at < 0 || at >= file.length();
        for (long i = 0; i < count; i++) {
            if (outside.test(file.number(first + i * width, width))) {
                fault = Optional.of(MediaRefusalReason.CUT_OFF);
                return;
            }
        }
    }

    private void meta(Box box) {
        for (long place = box.content(); place < box.end(); place++) {
            for (String key : PLACE_KEYS) {
                if (file.at(place) == key.charAt(0)
                        && file.at(place + 1) == key.charAt(1)
                        && file.word(place, key.length()).equals(key)) {
                    fault = Optional.of(MediaRefusalReason.PLACE);
                    return;
                }
            }
        }
    }
}
