package com.jitrace.app.supply.receiving;

import com.jitrace.app.organisation.account.Allowed;
import com.jitrace.app.organisation.account.CurrentUser;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.organisation.tenancy.Organisation;
import com.jitrace.app.organisation.tenancy.Organisations;
import com.jitrace.app.organisation.tenancy.Party;
import com.jitrace.app.organisation.tenancy.PartyScope;
import com.jitrace.app.organisation.tenancy.Sql;
import com.jitrace.app.supply.decision.Decision;
import com.jitrace.app.supply.decision.Finding;
import com.jitrace.app.supply.decision.GateDecision;
import com.jitrace.app.supply.decision.Reason;
import com.jitrace.app.sync.readmodel.Run;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.time.Clock;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Set;

/** Shows a supplier what its customers' gates decided about the parts whose codes it drew. Clerks' names and remarks stay there. */
@ApplicationScoped
@Allowed(Role.SUPPLIER)
public class ReadingGateAnswers {
    private static final int DAYS_MAX = 90;

    /** They say what to scan next, and nothing about the part. */
    private static final Set<Reason> FOR_THE_CLERK = Set.of(Reason.IN_UNIT, Reason.SAMPLE_IN_UNIT);

    /**
     * Parts that only wait for the clerk are left out. Only a rule's words are read, because those of other decisions are a clerk's. They lose the
     * item's name in front, so that the parts of a batch stay together.
     */
    private static final String DECISIONS = """
        SELECT p.name, s.ref, s.findings, s.reasons, COUNT(*), MIN(s.item_index), MAX(s.item_index), MAX(s.changed_at),
            REGEXP_REPLACE(COALESCE(r.words, ''), '^[0-9A-Za-z/-]+: ', '') AS rule_text
        FROM part_allotment a JOIN part_draw d ON d.allotment_id = a.id JOIN product p ON p.id = a.product_id
        JOIN receiving_part s ON s.ref = d.ref
        LEFT JOIN receiving_scan r ON r.id = s.scan_id AND r.reasons IN ('AGAINST_RULE', 'AGAINST_RULE ACCEPTED_OFFLINE')
        WHERE a.party_id = ? AND s.changed_at > ?
          AND (s.state IN ('IN', 'RETURNED')
            OR s.state = 'ASIDE' AND (s.refused_for <> '' AND s.reasons <> '' OR s.reasons LIKE '%AGAINST_RULE%'))
        GROUP BY p.name, s.ref, s.findings, s.reasons, rule_text, s.changed_at DIV 86400000""";

    /**
     * Parts of a batch with the same decision on one day.
     *
     * @param among from the lowest to the highest of their indices
     * @param ruleText of the rule that keeps them out, or ""
     */
    public record GateAnswer(
            String customer,
            String part,
            String ref,
            Decision decision,
            List<Reason> reasons,
            List<Finding> findings,
            int parts,
            Run.Span among,
            long at,
            String ruleText) {}

    private final Databases databases;
    private final Organisations organisations;
    private final CurrentUser user;
    private final Clock clock;

    @Inject
    ReadingGateAnswers(Databases databases, Organisations organisations, CurrentUser user, Clock clock) {
        this.databases = databases;
        this.organisations = organisations;
        this.user = user;
        this.clock = clock;
    }

    /** Newest first. */
    public List<GateAnswer> newest() {
        return organisations.parties(user.required().organisation(), PartyScope.ACTIVE_OR_FORMER).stream()
                .flatMap(party -> of(party).stream())
                .sorted(Comparator.comparingLong(GateAnswer::at).reversed())
                .toList();
    }

    private List<GateAnswer> of(Party party) {
        String customer =
                organisations.find(party.tenant()).map(Organisation::name).orElse("");
        Sql query = Sql.of(
                DECISIONS,
                party.id(),
                clock.millis() - Duration.ofDays(DAYS_MAX).toMillis());
        return databases.of(
                party.tenant(),
                session -> query.list(
                        session,
                        row -> new GateAnswer(
                                customer,
                                row.getString(1),
                                row.getString(2),
                                GateDecision.because(GateScan.reasons(row.getString(4)))
                                        .decision(),
                                GateScan.reasons(row.getString(4)).stream()
                                        .filter(reason -> !FOR_THE_CLERK.contains(reason))
                                        .toList(),
                                Finding.read(row.getString(3)),
                                row.getInt(5),
                                new Run.Span(row.getInt(6), row.getInt(7)),
                                row.getLong(8),
                                row.getString(9))));
    }
}
