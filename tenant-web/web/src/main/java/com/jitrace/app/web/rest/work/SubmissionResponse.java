package com.jitrace.app.web.rest.work;

import com.jitrace.app.sync.outbox.OutboxMessage;
import java.util.Optional;
import org.eclipse.microprofile.openapi.annotations.media.Schema;

@Schema(name = "SubmissionAnswer", description = "A record that the organisation sent to the chain")
public record SubmissionResponse(
        long id,

        @Schema(description = "The kind of record, like issue or ship")
        String subject,

        SubmissionState state,

        @Schema(description = "If REFUSED: the chain's coded reason (docs/spec/entries.md), or DECLINED; else empty")
        String reason,

        @Schema(description = "If REFUSED: the chain's message; else empty")
        String detail,

        @Schema(description = "If FINAL: the height of its block; else 0")
        long height,

        @Schema(description = "Milliseconds since 1970") long createdAt,

        @Schema(description = "Not in lists. If REFUSED, or WAITING for the brand's own key: what to do; else empty")
        Optional<String> advice) {

    public enum SubmissionState {
        WAITING,
        FINAL,
        REFUSED;

        static SubmissionState of(OutboxMessage.State state) {
            return switch (state) {
                case WAITING, HELD, SUBMITTED -> WAITING;
                case FINAL -> FINAL;
                case REFUSED -> REFUSED;
            };
        }
    }

    static SubmissionResponse of(OutboxMessage row, Optional<String> advice) {
        return new SubmissionResponse(
                row.id(),
                row.subject(),
                SubmissionState.of(row.state()),
                row.reason(),
                row.detail(),
                row.height(),
                row.createdAt(),
                advice);
    }
}
