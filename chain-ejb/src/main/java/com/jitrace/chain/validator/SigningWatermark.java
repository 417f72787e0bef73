package com.jitrace.chain.validator;

import com.jitrace.chain.checkpoint.CheckpointText;
import com.jitrace.chain.merkle.Hash;

/**
 * The last thing this validator signed. It must be durable before the signature is made.
 *
 * @param height of the block
 * @param size of the log with that block
 * @param epoch in which it was signed; 0 is the first
 * @param opens the first epoch in which this validator may vote and accept certificates; its reports ended all earlier ones
 */
public record SigningWatermark(long height, long size, Hash root, long epoch, long opens) {
    public static final SigningWatermark NONE = new SigningWatermark(0, 0, Hash.ZERO);

    public SigningWatermark {
        if (height < 0 || size < height || epoch < 0 || opens < epoch) {
            throw new IllegalArgumentException("no watermark: height " + height + ", size " + size);
        }
    }

    /** For the first epoch of a chain. */
    public SigningWatermark(long height, long size, Hash root) {
        this(height, size, root, 0, 0);
    }

    public static SigningWatermark of(long epoch, long height, CheckpointText text) {
        return new SigningWatermark(height, text.size(), text.root(), epoch, epoch);
    }

    /** The same watermark, with this epoch ended: nothing more will be signed in it. */
    public SigningWatermark closing(long at) {
        return new SigningWatermark(height, size, root, epoch, Math.max(opens, at + 1));
    }

    /** Whether this watermark is the other one or can have followed it. */
    public boolean covers(SigningWatermark other) {
        return opens >= other.opens && (epoch > other.epoch || (epoch == other.epoch && size >= other.size));
    }

    /** Whether a report has ended this epoch. */
    public boolean closes(long at) {
        return at < opens;
    }

    /** Allows only a larger size, or exactly the same text again: a validator never signs two roots for one size. */
    public boolean allows(CheckpointText text) {
        return text.size() > size || text.size() == size && text.root().equals(root);
    }

    /** The same check for an epoch. In a later epoch any size is allowed, because its vote key has signed nothing yet. */
    public boolean allows(long at, CheckpointText text) {
        return !closes(at) && (at > epoch || at == epoch && allows(text));
    }
}
