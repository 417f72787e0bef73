package com.jitrace.app.supply.gate;

import com.jitrace.app.identifier.ProductId;
import com.jitrace.app.organisation.tenancy.Sql;
import jakarta.enterprise.context.Dependent;
import jakarta.inject.Inject;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.hibernate.Session;

/** The part numbers' own sampling plans, in the open database. */
@Dependent
public class LotSamplingPlanRepository {
    private static final String READ =
            "SELECT product_id, sample_size, acceptance_number, inspection_level, aql FROM part_sampling_plan";

    private record Row(ProductId productId, int sampleSize, int acceptanceNumber, String inspectionLevel, String aql) {
        LotSamplingPlan plan() {
            return aql.isEmpty()
                    ? new LotSamplingPlan.Fixed(sampleSize, acceptanceNumber)
                    : new AqlSamplingPlan(AqlSamplingPlan.Level.valueOf(inspectionLevel), aql);
        }
    }

    private final Session session;

    @Inject
    LotSamplingPlanRepository(Session session) {
        this.session = session;
    }

    public Optional<LotSamplingPlan> find(ProductId product) {
        return Sql.of(READ + " WHERE product_id = ?", product)
                .first(session, Row.class)
                .map(Row::plan);
    }

    /** By product id. */
    public Map<ProductId, LotSamplingPlan> all() {
        return Sql.of(READ).list(session, Row.class).stream().collect(Collectors.toMap(Row::productId, Row::plan));
    }

    public void store(ProductId product, LotSamplingPlan plan) {
        List<Object> values = switch (plan) {
            case LotSamplingPlan.Fixed fixed -> List.of(product, fixed.sampleSize(), fixed.acceptanceNumber(), "", "");
            case AqlSamplingPlan standard ->
                List.of(product, 0, 0, standard.level().name(), standard.aql());
        };
        Sql.of(
                        "REPLACE INTO part_sampling_plan (product_id, sample_size, acceptance_number, inspection_level, aql) VALUES (?)",
                        values)
                .execute(session);
    }

    public void remove(ProductId product) {
        Sql.of("DELETE FROM part_sampling_plan WHERE product_id = ?", product).execute(session);
    }
}
