package com.jitrace.app.web.rest.work;

import com.jitrace.app.organisation.job.Job;
import com.jitrace.app.text.Language;
import com.jitrace.app.text.Texts;
import java.util.Optional;
import org.eclipse.microprofile.openapi.annotations.media.Schema;

@Schema(name = "JobAnswer", description = "Long work that runs in the background")
public record JobResponse(
        String id,
        String kind,

        @Schema(description = "What it is about, for example the reference of a batch")
        String subject,

        Job.State state,

        @Schema(description = "Whether somebody has cancelled it; it may still be running")
        boolean cancelAsked,

        @Schema(description = "Steps done of the total") long done,
        long total,

        @Schema(description = "Why it failed, as a stable code; else empty")
        String reason,

        @Schema(description = "The reason as a sentence") String detail,

        @Schema(description = "A reference to what came of it, or empty")
        String outcome,

        @Schema(description = "A person's name") String startedBy,
        @Schema(description = "Milliseconds since 1970") long createdAt,

        @Schema(description = "The last start in milliseconds since 1970, or 0")
        long startedAt,

        @Schema(description = "Milliseconds since 1970, or 0")
        long endedAt,

        Optional<JobFile> result) {

    @Schema(description = "The file that a job wrote, until it is deleted")
    public record JobFile(
            String name,
            long rows,
            long bytes,
            String sha256,

            @Schema(description = "When it is deleted, in milliseconds since 1970")
            long until,

            @Schema(description = "Its address; left out for a secret file, such as a list of codes")
            Optional<String> href) {

        static JobFile of(Job job, Job.Result result) {
            Optional<String> href =
                    result.secret() ? Optional.empty() : Optional.of("/api/v1/jobs/" + job.id() + "/result");
            return new JobFile(result.name(), result.rows(), result.bytes(), result.sha256(), result.until(), href);
        }
    }

    public static JobResponse of(Job job) {
        String detail = job.reason().isEmpty() ? "" : Texts.in(Language.ENGLISH).say(job.reason(), job.argument());
        return new JobResponse(
                job.id(),
                job.kind(),
                job.subject(),
                job.state(),
                job.isCancelAsked(),
                job.done(),
                job.total(),
                job.reason(),
                detail,
                job.outcome(),
                job.createdByName(),
                job.createdAt(),
                job.startedAt(),
                job.endedAt(),
                job.result().map(result -> JobFile.of(job, result)));
    }
}
