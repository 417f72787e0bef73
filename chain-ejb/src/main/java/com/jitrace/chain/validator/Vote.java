package com.jitrace.chain.validator;

import com.jitrace.chain.checkpoint.CheckpointCertificate;
import com.jitrace.chain.checkpoint.CheckpointText;
import com.jitrace.chain.checkpoint.NoteSignatureLine;
import java.util.List;
import java.util.Optional;

/** One validator's vote for one block: a signature line over the checkpoint's text. */
public record Vote(CheckpointText text, NoteSignatureLine line) {
    /** A signed note with exactly one line; empty if this is something else. */
    public static Optional<Vote> parse(String note) {
        return CheckpointCertificate.parse(note)
                .filter(c -> c.lines().size() == 1)
                .map(c -> new Vote(c.checkpoint(), c.lines().get(0)));
    }

    /** The vote as it is sent: a C2SP signed note. */
    public String note() {
        return new CheckpointCertificate(text, List.of(line)).note();
    }
}
