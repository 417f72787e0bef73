package com.jitrace.app.goods.lot;

import com.jitrace.app.identifier.ProductId;
import com.jitrace.app.organisation.feature.FeatureUsageProbe;
import com.jitrace.app.organisation.feature.OptionalBrandFeature;
import com.jitrace.app.organisation.tenancy.IdGenerator;
import com.jitrace.app.organisation.tenancy.Sql;
import com.jitrace.app.sync.document.CommitmentFactory;
import com.jitrace.app.table.FieldFault;
import com.jitrace.app.table.ImportTable;
import com.jitrace.app.text.SpellingNormaliser;
import com.jitrace.chain.entry.AssignLotStatement;
import com.jitrace.chain.entry.CanonicalJson;
import com.jitrace.chain.entry.EventDetails;
import com.jitrace.chain.entry.EventGoods;
import com.jitrace.chain.entry.LotStatement;
import com.jitrace.chain.entry.ReleaseStatement;
import com.jitrace.chain.entry.Statement;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.inject.Produces;
import jakarta.inject.Inject;
import java.time.Clock;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.hibernate.Session;

/** A brand's production lots. The chain has a random id and a commitment; the label stays in the brand's database. */
@ApplicationScoped
public class LotRepository {

    public static final int LABEL_CHARACTERS_MAX = 40;

    /** The act that names the lot of released items. */
    public static final String ASSIGNMENT = "assign-lot";

    /**
     * A lot.
     *
     * @param opening the statement that creates it on the chain, if it is new
     */
    public record Named(String id, Optional<LotStatement> opening) {
        /** The statements that release these goods with the lot. */
        public List<Statement> releasing(EventGoods goods, EventDetails details) {
            return opened(new ReleaseStatement(goods, Optional.of(id), details));
        }

        /** The statements that give the lot to goods that are released already. */
        public List<Statement> assigning(EventGoods goods, EventDetails details) {
            return opened(new AssignLotStatement(goods, id, details));
        }

        private List<Statement> opened(Statement use) {
            return opening.isPresent() ? List.of(opening.get(), use) : List.of(use);
        }
    }

    private final Clock clock;
    private final CommitmentFactory commitmentFactory;
    private final IdGenerator idGenerator;
    private final Session session;

    @Inject
    LotRepository(Clock clock, CommitmentFactory commitmentFactory, IdGenerator idGenerator, Session session) {
        this.clock = clock;
        this.commitmentFactory = commitmentFactory;
        this.idGenerator = idGenerator;
        this.session = session;
    }

    public static boolean isLabel(String typed) {
        return !tidy(typed).isEmpty() && tidy(typed).length() <= LABEL_CHARACTERS_MAX;
    }

    /** The product's lot with this label in any spelling, or a new one. */
    public Named named(ProductId product, String typed) {
        return named(product, typed, find(product, typed));
    }

    /** @param known what a search for the label has found */
    Named named(ProductId product, String typed, Optional<ProductionLot> known) {
        String label = tidy(typed);
        if (known.isPresent()) {
            return new Named(known.get().id(), Optional.empty());
        }
        String id = idGenerator.next();
        session.persist(new ProductionLot(id, product, label, clock.millis()));
        String commitment = commitmentFactory.createCommitment(CanonicalJson.EMPTY.with("lot", label));
        return new Named(id, Optional.of(new LotStatement(id, product.value(), Optional.of(commitment))));
    }

    /** The product's lot with this label in any spelling. */
    public Optional<ProductionLot> find(ProductId product, String typed) {
        return session.createQuery(
                        "from ProductionLot l where l.productId = :product and l.label = :label", ProductionLot.class)
                .setParameter("product", Sql.ascii(product))
                .setParameter("label", tidy(typed))
                .uniqueResultOptional()
                .or(() -> labelled(typed, Sql.of("product_id = ?", Sql.ascii(product))).stream()
                        .findFirst());
    }

    /** Like {@link #find}, for a file. It reads the product's labels once, so that a new label needs no query. */
    Function<String, Optional<ProductionLot>> finder(ProductId product) {
        Set<String> labels = new TreeSet<>(String.CASE_INSENSITIVE_ORDER);
        Sql.of("SELECT label FROM production_lot WHERE product_id = ?", product)
                .texts(session)
                .forEach(label -> labels.add(tidy(label)));
        return typed -> labels.contains(tidy(typed)) ? find(product, typed) : Optional.empty();
    }

    /** Gives a lot those of these days that it lacks; the others never change in passing. */
    public void addDays(String id, LotDates days) {
        ProductionLot lot = session.find(ProductionLot.class, id);
        lot.date(lot.days().or(days));
    }

    /** The printed label of a lot, if this organisation knows it. */
    public Optional<String> label(String id) {
        return Optional.ofNullable(session.find(ProductionLot.class, id)).map(ProductionLot::label);
    }

    /** The lots with this label, of any product, oldest first. Capitals, widths and the kinds of blanks and dashes do not matter. */
    public List<ProductionLot> labelled(String label) {
        return labelled(label, Sql.of("TRUE"));
    }

    private List<ProductionLot> labelled(String label, Sql condition) {
        // stored labels may have any spelling, so the database only narrows them down to those with these letters and
        // digits
        String alike = tidy(label)
                .chars()
                .filter(c -> c < 0x80 && Character.isLetterOrDigit(c))
                .mapToObj(Character::toString)
                .collect(Collectors.joining("%", "%", "%"));
        return Sql.of(
                        "SELECT id, label FROM production_lot WHERE ? AND label COLLATE utf8mb4_unicode_ci LIKE ? ORDER BY created_at, id",
                        condition,
                        alike)
                .list(session, row -> Map.entry(row.getString("id"), row.getString("label")))
                .stream()
                .filter(lot -> tidy(lot.getValue()).equalsIgnoreCase(tidy(label)))
                .map(lot -> session.find(ProductionLot.class, lot.getKey()))
                .toList();
    }

    /** Why a file's label that names no lot of the product should not open one. */
    public Optional<FieldFault> damagedBySpreadsheet(ProductId product, String typed) {
        String label = tidy(typed);
        if (ImportTable.isShortened(label)) {
            return Optional.of(FieldFault.of("lot", "lots.shortened", label));
        }
        return !label.matches("[0-9]+")
                ? Optional.empty()
                : Sql.of(
                                "SELECT label FROM production_lot WHERE product_id = ? AND label LIKE ?",
                                product,
                                "0%" + label)
                        .texts(session)
                        .stream()
                        .filter(known -> known.matches("0+" + label))
                        .findFirst()
                        .map(known -> FieldFault.of("lot", "lots.zeros-lost", label, known)
                                .withSuggestion(known));
    }

    /** The label as it is stored. */
    public static String tidy(String label) {
        return SpellingNormaliser.plain(label).replaceAll("[\\p{Cc}\\s]+", " ").strip();
    }

    /** The lots of a product, newest first. */
    public List<ProductionLot> of(ProductId product) {
        return session.createQuery(
                        "from ProductionLot l where l.productId = :product order by l.createdAt desc",
                        ProductionLot.class)
                .setParameter("product", Sql.ascii(product))
                .list();
    }

    @Produces
    static FeatureUsageProbe useOfProductionLot() {
        return new FeatureUsageProbe(OptionalBrandFeature.LOTS, "SELECT 1 FROM production_lot");
    }

    /** The printed labels of these lots by their ids. */
    public Map<String, String> labels(Collection<String> ids) {
        return Sql.of("SELECT id, label FROM production_lot WHERE id IN (?)", ids)
                .list(session, row -> Map.entry(row.getString("id"), row.getString("label")))
                .stream()
                .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue));
    }

    public Optional<ProductionLot> findProductionLot(String id) {
        return Optional.ofNullable(session.find(ProductionLot.class, id));
    }
}
