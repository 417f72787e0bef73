package com.jitrace.app.governance.ownkey;

import com.jitrace.app.organisation.tenancy.Sql;
import com.jitrace.app.sync.outbox.PendingCountersignatureService;
import com.jitrace.chain.entry.AuthoriseStatement;
import com.jitrace.chain.entry.IssueCodesStatement;
import com.jitrace.chain.entry.Statement;
import jakarta.enterprise.context.Dependent;
import jakarta.inject.Inject;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.hibernate.Session;

/** Names the products and partners of a decision that waits for the brand's own key. */
@Dependent
class OwnKeyDecisionNameQueries {

    private final Session session;

    @Inject
    OwnKeyDecisionNameQueries(Session session) {
        this.session = session;
    }

    Map<String, String> names(PendingCountersignatureService.HeldDecision decision) {
        List<String> ids = decision.statements().stream()
                .flatMap(OwnKeyDecisionNameQueries::namedIds)
                .toList();
        return Sql.of(
                        "SELECT id, name FROM product WHERE id IN (?) UNION SELECT party_id, name FROM partner WHERE party_id IN (?)",
                        ids,
                        ids)
                .list(session, row -> Map.entry(row.getString("id"), row.getString("name")))
                .stream()
                .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue));
    }

    private static Stream<String> namedIds(Statement statement) {
        return switch (statement) {
            case IssueCodesStatement issue -> Stream.of(issue.product());
            case AuthoriseStatement grant -> Stream.concat(Stream.of(grant.to()), grant.products().stream());
            default -> Stream.empty();
        };
    }
}
