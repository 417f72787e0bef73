package com.jitrace.app.web.rest.work;

import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.job.JobService;
import com.jitrace.app.organisation.notification.UserNotificationReader;
import com.jitrace.app.organisation.tenancy.Sql;
import com.jitrace.app.testing.TestApplication;
import com.jitrace.app.testing.TestSessions;
import com.jitrace.app.web.testing.Batch;
import com.jitrace.app.web.testing.Body;
import com.jitrace.app.web.testing.Reply;
import com.jitrace.app.web.testing.TestBrand;
import jakarta.json.JsonObject;
import jakarta.ws.rs.core.Response;
import java.util.Collections;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Programs page through submissions, jobs and notifications. */
class WorkListsIT {
    private static final TestApplication APPLICATION = TestApplication.running();
    private static final TestBrand BRAND = TestBrand.fresh("Listed");

    @Test
    void submissionsArePagedAndFilteredByState() {
        Batch wine = BRAND.released(BRAND.product("Listed wine"), 1);
        List<Long> all = ids(BRAND.admin.list("submissions"));
        assertThat(all).hasSizeGreaterThan(2);
        assertThat(ids(allPages("submissions?limit=2"))).isEqualTo(all);
        assertThat(BRAND.admin.list("submissions").getFirst()).doesNotContainKey("advice");
        assertThat(BRAND.admin.read("submissions/" + all.getFirst()).getString("advice"))
                .isEmpty();
        assertThat(BRAND.admin.get("submissions?before=" + wine.ref() + "x").problem(400))
                .isEqualTo("FIELD_FORM");
        assertThat(BRAND.admin.get("submissions?state=sold").problem(400)).isEqualTo("FILTER");

        long refused = all.get(1);
        run(Sql.of("UPDATE outbox SET state = 'REFUSED' WHERE id = ?", refused));
        Response page = BRAND.organisation.as(
                Role.BRAND_ADMIN,
                () -> APPLICATION.the(SubmissionsResource.class).newest("REFUSED", null, "1"));
        assertThat(page.getHeaderString("Link"))
                .isEqualTo("</api/v1/submissions?before=" + refused + "&state=REFUSED&limit=1>; rel=\"next\"");
    }

    @Test
    void jobsOfTheSameMomentAreEachListedOnce() {
        int before = BRAND.admin.list("jobs").size();
        int added = JobService.ROWS_MAX + 5;
        run(IntStream.range(0, added)
                .mapToObj(number -> Sql.of(
                        "INSERT INTO job (id, kind, subject, parameters, state, created_by, created_by_name, created_at)"
                                + " VALUES (?, 'test', '', '{}', 'DONE', '', 'Anna', ?)",
                        "%032x".formatted(number),
                        number / 50))
                .toArray(Sql[]::new));
        assertThat(allPages("jobs"))
                .map(job -> job.getString("id"))
                .hasSize(before + added)
                .doesNotHaveDuplicates();
        assertThat(BRAND.admin.read("jobs/" + "0".repeat(32)).getString("startedBy"))
                .isEqualTo("Anna");
        assertThat(BRAND.admin.get("jobs?before=" + "f".repeat(32)).problem(400))
                .isEqualTo("FIELD_FORM");
    }

    @Test
    void olderNotificationsCanBeReadAndMarkedAsSeen() {
        String account = BRAND.organisation.person(Role.BRAND_ADMIN).accountId();
        Sql one = Sql.of(
                "INSERT INTO notice (account_id, kind, argument, link, told_at) VALUES (?, 'test', '', '/console/', 1)",
                account);
        run(Collections.nCopies(UserNotificationReader.ROWS_MAX + 5, one).toArray(Sql[]::new));
        List<Long> all = ids(allPages("notices"));
        assertThat(all)
                .hasSizeGreaterThanOrEqualTo(UserNotificationReader.ROWS_MAX + 5)
                .doesNotHaveDuplicates();

        BRAND.admin
                .post("notices/seen", Body.of("upTo", all.get(UserNotificationReader.ROWS_MAX)))
                .expect(204);
        assertThat(ids(allPages("notices"))).isEqualTo(all.subList(0, UserNotificationReader.ROWS_MAX));
    }

    private static List<JsonObject> allPages(String path) {
        Reply page = BRAND.admin.get(path).expect(200);
        String link = page.header("Link");
        List<JsonObject> older = link.isEmpty() ? List.of() : allPages(link.replaceFirst("<(.*)>; rel=\"next\"", "$1"));
        return Stream.concat(page.rows().stream(), older.stream()).toList();
    }

    private static List<Long> ids(List<JsonObject> rows) {
        return rows.stream().map(row -> row.getJsonNumber("id").longValue()).toList();
    }

    private static void run(Sql... changes) {
        TestSessions.inTransaction(BRAND.organisation.id(), session -> {
            List.of(changes).forEach(change -> change.execute(session));
            return true;
        });
    }
}
