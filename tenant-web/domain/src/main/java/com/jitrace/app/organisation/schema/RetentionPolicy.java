package com.jitrace.app.organisation.schema;

import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * How long some rows of a table are kept.
 *
 * @param timeColumn in milliseconds since 1970
 * @param condition SQL for the rows that it applies to
 * @param erasure assignments that erase a row's personal data; empty when the row is deleted
 * @param values for the placeholders of those assignments
 */
public record RetentionPolicy(
        Duration kept, String timeColumn, String condition, Optional<String> erasure, List<String> values) {}
