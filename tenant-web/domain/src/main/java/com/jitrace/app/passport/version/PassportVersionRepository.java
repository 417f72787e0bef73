package com.jitrace.app.passport.version;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import com.jitrace.app.identifier.BatchRef;
import com.jitrace.app.identifier.ProductId;
import com.jitrace.app.organisation.tenancy.QueryCache;
import com.jitrace.app.organisation.tenancy.Sql;
import com.jitrace.app.passport.subject.PassportGranularity;
import com.jitrace.app.passport.subject.PassportSubject;
import com.jitrace.app.sync.document.CanonicalValueJson;
import com.jitrace.app.sync.document.ChainReferencedDocumentRepository;
import com.jitrace.app.sync.readmodel.ChainRecordStatusQueries;
import com.jitrace.chain.entry.CanonicalJson;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.hibernate.Session;

/** Reads versions from a brand's database. They are cut here, so that closed values do not reach the code that answers. */
@ApplicationScoped
public class PassportVersionRepository {

    /** A pack's field with this id can name an item. */
    public static final String SERIAL_FIELD = "serial";

    public static final int HISTORY_ROWS_MAX = 50;

    private static final int SCHEMAS_CACHED_MAX = 50;
    private static final Sql FINAL = ChainRecordStatusQueries.hasLot(Sql.of("v.anchor"));
    private static final Sql NOT_REFUSED =
            Sql.of("EXISTS (SELECT 1 FROM outbox o WHERE o.id = v.outbox_id AND o.state <> 'REFUSED')");
    private static final QueryCache.Query<Boolean> ANY =
            new QueryCache.Query<>("passport_version", ChainRecordStatusQueries.LOTS_TABLE);

    /** One final version, by its time in milliseconds since 1970. */
    public record Revision(long writtenAt, PassportGranularity granularity) {}

    private record StoredRow(
            String subject,
            CanonicalJson header,
            List<PassportAccessGroupValues> openings,
            PassportVersion.Anchor anchor) {}

    private final ChainReferencedDocumentRepository chainReferencedDocumentRepository;
    private final QueryCache cache;
    private final Session session;
    private final Cache<String, PassportSchema> schemas =
            Caffeine.newBuilder().maximumSize(SCHEMAS_CACHED_MAX).build();

    @Inject
    PassportVersionRepository(
            ChainReferencedDocumentRepository chainReferencedDocumentRepository, QueryCache cache, Session session) {
        this.chainReferencedDocumentRepository = chainReferencedDocumentRepository;
        this.cache = cache;
        this.session = session;
    }

    /** For each of the keys that has one, its newest final version that was written by this time. */
    public List<PassportVersion> finalAt(List<String> keys, long millis, PassportAudience audience) {
        return newest(keys, Sql.of("v.written_at <= ? AND ?", millis, FINAL), audience);
    }

    /** The same with pending versions and all groups, for the brand's next change. */
    public List<PassportVersion> latest(List<String> keys) {
        return newest(keys, NOT_REFUSED, PassportAudience.BRAND);
    }

    /** The same by key, in one query. */
    public Map<String, PassportVersion> latestByKey(Set<String> keys) {
        return read(
                        Sql.of(
                                "JOIN (SELECT v.subject, MAX(v.written_at) written_at FROM passport_version v WHERE v.subject IN (?) AND ? GROUP BY v.subject) n ON n.subject = v.subject AND n.written_at = v.written_at",
                                keys,
                                NOT_REFUSED),
                        PassportAudience.BRAND)
                .stream()
                .collect(Collectors.toMap(PassportVersion::subject, version -> version));
    }

    /** By index, the newest final public values of those items in first…last that have any of their own. */
    Map<Integer, Map<String, String>> ofItems(String pack, BatchRef ref, int first, int last) {
        if (!cache.get(ANY, List.of(ref), () -> exists(Sql.of("v.subject LIKE ?", ref + "/%")))) {
            return Map.of();
        }
        Sql newest = Sql.of(
                "SELECT v.subject, MAX(v.written_at) written_at FROM passport_version v WHERE v.subject BETWEEN ? AND ? AND ? GROUP BY v.subject",
                PassportSubject.itemKey(ref, first),
                PassportSubject.itemKey(ref, last),
                FINAL);
        Map<Integer, Map<String, String>> byIndex = new HashMap<>();
        // a large release asks for many items that repeat the same texts, so each text is held once
        Map<String, String> texts = new HashMap<>();
        Sql.of(
                "SELECT subject, openings FROM passport_version JOIN (?) n USING (subject, written_at) WHERE pack = ?",
                newest,
                pack)
                .stream(session, row -> {
            Map<String, String> values = new HashMap<>();
            CanonicalValueJson.read(
                            PassportAccessGroupValues.read(parsed(row.getString("openings")), PassportAudience.PUBLIC)
                                    .getFirst()
                                    .values())
                    .forEach((id, value) -> values.put(
                            texts.computeIfAbsent(id, same -> same), texts.computeIfAbsent(value, same -> same)));
            if (!values.isEmpty()) {
                byIndex.put(PassportSubject.indexOf(row.getString("subject")), Map.copyOf(values));
            }
            return true;
        });
        return byIndex;
    }

    /** Whether the product has a final version of one of these granularities; cached. */
    public boolean hasAny(ProductId productId, PassportGranularity... wanted) {
        List<String> names = Stream.of(wanted).map(PassportGranularity::name).toList();
        return cache.get(
                ANY,
                List.of(productId, names),
                () -> exists(Sql.of("v.product_id = ? AND v.granularity IN (?)", productId, names)));
    }

    /** The pack of the product's passports, if it has any. */
    public Optional<String> packOf(ProductId productId) {
        return Sql.of(
                        "SELECT v.pack FROM passport_version v WHERE v.product_id = ? AND ? LIMIT 1",
                        productId,
                        NOT_REFUSED)
                .texts(session)
                .stream()
                .findFirst();
    }

    /** The newest {@value #HISTORY_ROWS_MAX} final versions up to this time, newest first. */
    public List<Revision> history(List<String> keys, long millis) {
        return Sql.of(
                        "SELECT v.written_at, v.granularity FROM passport_version v WHERE v.subject IN (?) AND v.written_at <= ? AND ? ORDER BY v.written_at DESC LIMIT ?",
                        keys,
                        millis,
                        FINAL,
                        HISTORY_ROWS_MAX)
                .list(
                        session,
                        row -> new Revision(
                                row.getLong("written_at"), PassportGranularity.valueOf(row.getString("granularity"))));
    }

    private boolean exists(Sql condition) {
        return Sql.of("SELECT EXISTS (SELECT 1 FROM passport_version v WHERE ? AND ?)", condition, FINAL)
                        .number(session)
                == 1;
    }

    private List<PassportVersion> newest(List<String> keys, Sql condition, PassportAudience audience) {
        return keys.stream()
                .flatMap(key -> read(
                        Sql.of("WHERE v.subject = ? AND ? ORDER BY v.written_at DESC LIMIT 1", key, condition),
                        audience)
                        .stream())
                .toList();
    }

    private List<PassportVersion> read(Sql which, PassportAudience audience) {
        return Sql.of(
                        "SELECT v.subject, v.header, v.openings, v.anchor_index, v.anchor_size, v.anchor_path, ? AS anchor_leaf FROM passport_version v ?",
                        ChainRecordStatusQueries.leafOfLot(Sql.of("v.anchor")),
                        which)
                .list(
                        session,
                        row -> new StoredRow(
                                row.getString("subject"),
                                parsed(row.getString("header")),
                                PassportAccessGroupValues.read(parsed(row.getString("openings")), audience),
                                new PassportVersion.Anchor(
                                        row.getInt("anchor_index"),
                                        row.getInt("anchor_size"),
                                        row.getString("anchor_path"),
                                        Optional.ofNullable(row.getObject("anchor_leaf", Long.class)))))
                .stream()
                .map(row -> new PassportVersion(
                        row.subject(), row.header(), schema(row.header().text("schema")), row.openings(), row.anchor()))
                .toList();
    }

    private PassportSchema schema(String hash) {
        return schemas.get(
                hash,
                missing -> new PassportSchema(
                        chainReferencedDocumentRepository.document(hash).orElseThrow()));
    }

    private static CanonicalJson parsed(String column) {
        return CanonicalJson.parse(column.getBytes(StandardCharsets.UTF_8));
    }

    long lastWrittenAt(ProductId product) {
        return Sql.of("SELECT MAX(written_at) FROM passport_version WHERE product_id = ?", product)
                .number(session);
    }

    void insertAll(List<List<Object>> rows) {
        Sql.insert(
                session,
                "INSERT INTO passport_version (subject, written_at, product_id, granularity, pack, header, openings, anchor, anchor_index, anchor_size, anchor_path, outbox_id, serial, written_by)",
                rows,
                "");
    }
}
