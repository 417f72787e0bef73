package com.jitrace.app.organisation.account;

import static com.jitrace.app.testing.TestPeople.PASSWORD;
import static com.jitrace.app.testing.TestPeople.colleague;
import static com.jitrace.app.testing.TestPeople.news;
import static com.jitrace.app.testing.TestPeople.signInFrom;
import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.app.organisation.session.RequestOrigin;
import com.jitrace.app.organisation.upkeep.TestSweeps;
import com.jitrace.app.testing.TestApplication;
import com.jitrace.app.testing.TestOrganisation;
import com.jitrace.app.testing.TestSessions;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import org.junit.jupiter.api.Test;

class SecurityLogTest {
    private static final TestApplication APPLICATION = TestApplication.running();
    private static final SignedInUser ADMIN =
            TestOrganisation.partner(APPLICATION, "Log").person(Role.DISTRIBUTOR);

    private final SecurityLog log = APPLICATION.the(SecurityLog.class);
    private final SecurityLogService securityLogService = APPLICATION.the(SecurityLogService.class);

    @Test
    void aChangedOrRemovedEntryIsFound() {
        SignedInUser who = TestOrganisation.partner(APPLICATION, "Altered").person(Role.AUDITOR);
        assertThat(
                        after(
                                who,
                                "INSERT INTO security_event (kind, account_id, who, subject, at) VALUES ('JOINED', '', 'without hash', '', 1)"))
                .isEqualTo(new SecurityLogService.Check(true, 0));
        List.of("a", "b", "c", "d 酒 ", "e").forEach(subject -> log.record(who, SecurityEvent.Kind.EXPORT, subject));
        assertThat(APPLICATION.as(who, securityLogService::check)).isEqualTo(new SecurityLogService.Check(true, 5));
        assertThat(after(who, "DELETE FROM security_event WHERE subject = 'e'"))
                .isEqualTo(new SecurityLogService.Check(false, 4));
        assertThat(after(who, "UPDATE security_event SET who = 'x' WHERE subject = 'c'"))
                .isEqualTo(new SecurityLogService.Check(false, 2));
        assertThat(after(who, "UPDATE security_event SET hash = ''")).isEqualTo(new SecurityLogService.Check(false, 0));
    }

    @Test
    void oldEntriesLoseNamesAndAddressesAndTheRestIsStillChecked() {
        SignedInUser who = TestOrganisation.partner(APPLICATION, "Aged").person(Role.AUDITOR);
        try (RequestOrigin.Visit visit = new RequestOrigin("192.0.2.9").enter()) {
            List.of("old", "young").forEach(subject -> log.record(who, SecurityEvent.Kind.EXPORT, subject));
        }
        after(who, "UPDATE security_event SET at = " + TestSweeps.daysAgo(731) + " WHERE subject = 'old'");
        TestSweeps.of(who.organisation());
        assertThat(APPLICATION.as(who, () -> securityLogService.find("", "", Long.MAX_VALUE, 9)))
                .extracting(SecurityEvent::address)
                .containsExactly("192.0.2.9", "");
        assertThat(APPLICATION.as(who, securityLogService::check)).isEqualTo(new SecurityLogService.Check(true, 1));
        assertThat(after(who, "UPDATE security_event SET who = '', subject = '', address = ''")
                        .whole())
                .isFalse();
    }

    private SecurityLogService.Check after(SignedInUser who, String change) {
        TestSessions.inTransaction(
                who.organisation(),
                session -> session.createNativeMutationQuery(change).executeUpdate());
        return APPLICATION.as(who, securityLogService::check);
    }

    @Test
    void manyExportsAtOnceStayOneChainAndAreToldOnce() {
        SignedInUser clerk = colleague(ADMIN, "eager@log", Role.CLERK);
        try (ExecutorService threads = Executors.newFixedThreadPool(4)) {
            for (int i = 0; i < 30; i++) {
                threads.execute(() -> log.record(clerk, SecurityEvent.Kind.EXPORT, "file"));
            }
        }
        assertThat(find("eager", "EXPORT")).hasSize(30);
        assertThat(APPLICATION.as(ADMIN, securityLogService::check).whole()).isTrue();
        assertThat(news(ADMIN)).containsExactly("security.exports eager@log");
    }

    @Test
    void aSignInFromANewNetIsToldAndFoundByItsAddress() {
        SignedInUser clerk = colleague(ADMIN, "travels@log", Role.CLERK);
        List.of("192.0.2.1", "192.0.2.2", "203.0.113.5")
                .forEach(address -> signInFrom(address, "travels@log", PASSWORD));
        assertThat(news(clerk)).containsExactly("security.net 203.0.113.5");
        assertThat(find("203.0.113", "")).extracting(SecurityEvent::who).containsExactly("travels@log");
        signInFrom("192.0.2.3", "travels@log", "a guess");
        assertThat(find("travels", "SIGN_IN_REFUSED"))
                .extracting(SecurityEvent::address)
                .containsExactly("192.0.2.3");
        assertThat(find("%酒", "酒")).isEmpty();
    }

    private List<SecurityEvent> find(String words, String kind) {
        return APPLICATION.as(ADMIN, () -> securityLogService.find(words, kind, Long.MAX_VALUE, 100));
    }
}
