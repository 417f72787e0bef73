package com.jitrace.app.organisation.idempotency;

import java.util.Optional;

/** The answer that a repeated request gets. */
public record StoredIdempotentAnswer(int status, Optional<String> location, Optional<String> contentType, byte[] body) {
    public static final int BODY_BYTES_MAX = 1 << 20;

    /** A body above the limit is left out, so that its size cannot undo the work. */
    public StoredIdempotentAnswer {
        contentType = body.length > BODY_BYTES_MAX ? Optional.empty() : contentType;
        body = body.length > BODY_BYTES_MAX ? new byte[0] : body.clone();
    }

    @Override
    public byte[] body() {
        return body.clone();
    }

    public StoredIdempotentAnswer withoutBody() {
        return new StoredIdempotentAnswer(status, location, Optional.empty(), new byte[0]);
    }
}
