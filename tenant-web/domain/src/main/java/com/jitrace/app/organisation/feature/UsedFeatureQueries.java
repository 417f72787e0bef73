package com.jitrace.app.organisation.feature;

import com.jitrace.app.organisation.tenancy.Sql;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.inject.Any;
import jakarta.enterprise.inject.Instance;
import jakarta.inject.Inject;
import java.util.Set;
import java.util.stream.Collectors;
import org.hibernate.Session;

/** Reads all signs of use with one statement. They come from the data, so use by REST or by a file counts too. */
@ApplicationScoped
public class UsedFeatureQueries {
    private final Sql query;
    private final Session session;

    @Inject
    UsedFeatureQueries(@Any Instance<FeatureUsageProbe> uses, Session session) {
        query = Sql.joined(
                " UNION ALL ",
                uses.stream()
                        .map(use -> Sql.of(
                                "SELECT ? FROM DUAL WHERE EXISTS (?)",
                                use.feature().name(),
                                Sql.of(use.rows())))
                        .toList());
        this.session = session;
    }

    public Set<OptionalBrandFeature> in() {
        return query.texts(session).stream().map(OptionalBrandFeature::valueOf).collect(Collectors.toUnmodifiableSet());
    }
}
