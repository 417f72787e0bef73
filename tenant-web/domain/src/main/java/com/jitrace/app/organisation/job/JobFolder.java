package com.jitrace.app.organisation.job;

import com.jitrace.app.organisation.tenancy.OrganisationId;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;

/** Stores the files of jobs: {@code <root>/<organisation>/<random>}, readable only by this process's user. */
public record JobFolder(Path root) {
    private static final String OURS_ALONE = "rwx------";

    /** The path of a file. The name must be one that this application created, never one from a request. */
    Path file(OrganisationId organisation, String name) {
        if (!name.matches("[0-9a-f]{32}")) {
            throw new IllegalArgumentException("not a file of a job: " + name);
        }
        Path folder = root.resolve(organisation.value());
        try {
            Files.createDirectories(root);
            if (!Files.isDirectory(folder)) {
                Files.createDirectories(
                        folder, PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString(OURS_ALONE)));
            }
        } catch (IOException e) {
            throw new UncheckedIOException("the folder for results cannot be made: " + folder, e);
        }
        return folder.resolve(name);
    }

    /** The uploaded file on which a job works has the job's id as its name. */
    Path input(OrganisationId organisation, String jobId) {
        return file(organisation, jobId);
    }

    /** For a job that has ended. */
    void deleteInput(OrganisationId organisation, Job job) {
        if (job.parameters().get(JobRequest.WITH_INPUT).isPresent()) {
            delete(organisation, job.id());
        }
    }

    void delete(OrganisationId organisation, String name) {
        try {
            Files.deleteIfExists(file(organisation, name));
        } catch (IOException e) {
            throw new UncheckedIOException("a result cannot be deleted: " + name, e);
        }
    }
}
