package com.jitrace.app.supply.dossier;

import com.jitrace.app.limit.Slots;
import com.jitrace.app.organisation.account.Allowed;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.account.SecurityEvent;
import com.jitrace.app.organisation.account.SecurityLog;
import com.jitrace.app.organisation.account.SignedIn;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.app.organisation.unitofwork.UnitOfWork;
import com.jitrace.app.supply.part.Parts;
import com.jitrace.app.supply.part.StoredRecord;
import com.jitrace.app.supply.trace.Node;
import com.jitrace.app.supply.trace.Origin;
import com.jitrace.app.supply.trace.Trace;
import com.jitrace.app.supply.trace.TracingParts;
import com.jitrace.app.sync.readmodel.Run;
import com.jitrace.chain.checkpoint.Certificate;
import com.jitrace.chain.epoch.Succession;
import com.jitrace.chain.gateway.ChainGateway;
import com.jitrace.chain.gateway.EntryProof;
import com.jitrace.chain.merkle.Opening;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.hibernate.Session;

/**
 * Creates the dossier of an item: everything that the signed-in organisation may see of the item and its parts, with proofs. Each one is entered in
 * the organisation's security log.
 */
@ApplicationScoped
@Allowed({Role.BRAND_ADMIN, Role.BRAND_USER, Role.DISTRIBUTOR, Role.SUPPLIER, Role.CLERK, Role.AUDITOR})
public class MakingDossiers {
    /** Most entries in a dossier. */
    public static final int ENTRIES_MAX = 2_000;

    public sealed interface Outcome permits Made, NotMade, Unknown {}

    /** Dossiers that are written at the same time; their documents are read one after the other. */
    private static final int AT_ONCE_MAX = 1;

    private static final long WAIT_MILLIS_MAX = 10_000;
    static final Slots SLOTS = new Slots("dossiers", AT_ONCE_MAX, WAIT_MILLIS_MAX);

    /**
     * A dossier.
     *
     * @param name of the file
     * @param zip the caller closes it
     */
    public record Made(String name, DossierFile zip) implements Outcome {}

    /** @param code key of the text that says what to do */
    public record NotMade(String code) implements Outcome {}

    /** This organisation knows no such item. */
    public record Unknown() implements Outcome {}

    @Inject
    private ChainGateway chain;

    private final UnitOfWork unitOfWork;
    private final SecurityLog log;
    private final TracingParts tracing;
    private final ToldEntries told;
    private final NamedDocuments named;

    @Inject
    MakingDossiers(
            UnitOfWork unitOfWork, SecurityLog log, TracingParts tracing, ToldEntries told, NamedDocuments named) {
        this.unitOfWork = unitOfWork;
        this.log = log;
        this.tracing = tracing;
        this.told = told;
        this.named = named;
    }

    /**
     * The dossier of one item. Throws {@link com.jitrace.app.limit.Busy} when too many are asked for at the same time.
     *
     * @param of the item's code, link or name
     */
    public Outcome read(String of) {
        SignedIn who = unitOfWork.user();
        Optional<Trace> trace = tracing.readBack(of);
        if (trace.isEmpty()) {
            return new Unknown();
        }
        List<Origin.Stretch> items = trace.get().nodes().stream()
                .flatMap(node -> node.content() instanceof Node.Items some ? Stream.of(some.items()) : Stream.empty())
                .distinct()
                .toList();
        long beginnings =
                trace.get().nodes().stream().filter(node -> node.before() < 0).count();
        if (beginnings != 1 || items.isEmpty() || items.get(0).count() != 1) {
            return new NotMade("dossier.one-item");
        }
        SortedSet<Long> leaves =
                unitOfWork.inDatabaseOf(who.organisation(), session -> told.leaves(session, trace.get()));
        if (trace.get().more() || trace.get().deeper() || leaves.size() > ENTRIES_MAX) {
            return new NotMade("dossier.too-large");
        }
        return new OneCheckpoint(chain)
                .prove(leaves)
                .map(proofs -> SLOTS.work(() -> pack(who, items, proofs)))
                .orElseGet(() -> new NotMade("dossier.not-yet"));
    }

    private Outcome pack(SignedIn who, List<Origin.Stretch> items, List<EntryProof> proofs) {
        OrganisationId self = who.organisation();
        List<String> texts = new ArrayList<>(
                proofs.stream().map(proof -> NamedDocuments.text(proof.leaf())).toList());
        SortedSet<String> hashes = texts.stream()
                .flatMap(text -> NamedDocuments.hashes(text).stream())
                .collect(Collectors.toCollection(java.util.TreeSet::new));
        List<Opening> records = unitOfWork.inDatabaseOf(self, session -> records(session, items, hashes));
        records.forEach(record -> texts.add(NamedDocuments.text(record.canonicalValue())));
        Optional<SortedMap<String, ItemDossier.Document>> documents = named.of(self, texts);
        if (documents.isEmpty()) {
            return new NotMade("dossier.too-large");
        }
        Origin.Stretch item = items.get(0);
        Run.Span span = item.span();
        ItemDossier pack = new ItemDossier(
                item.ref() + "/" + span.first(),
                new ItemDossier.Genesis(
                        chain.genesis().chainId(), chain.genesis().canonical(), succession(proofs.getFirst())),
                proofs,
                records,
                documents.get());
        String name = item.ref() + "-" + span.first() + ".zip";
        DossierFile zip = DossierFile.of(pack);
        log.record(who, SecurityEvent.Kind.EXPORT, name);
        return new Made(name, zip);
    }

    /** Left out where the first validators suffice: the first release of chain.jar refuses a file that it does not know. */
    private Succession succession(EntryProof proof) {
        boolean byTheFirst = Certificate.parse(proof.checkpoint())
                .filter(note -> note.certifiedBy(chain.genesis().validatorSet()))
                .isPresent();
        return byTheFirst ? Succession.NONE : chain.succession();
    }

    /** The records to which the entries refer. Records that the chain refused or does not have yet are left out. */
    private static List<Opening> records(Session session, List<Origin.Stretch> items, SortedSet<String> named) {
        Parts parts = new Parts(session);
        return items.stream()
                .flatMap(some -> parts
                        .records(some.ref(), some.span().first(), some.span().last())
                        .stream())
                .filter(record -> named.contains(record.commitment()))
                .collect(Collectors.toMap(
                        StoredRecord::commitment, StoredRecord::opening, (a, b) -> a, java.util.TreeMap::new))
                .values()
                .stream()
                .toList();
    }
}
