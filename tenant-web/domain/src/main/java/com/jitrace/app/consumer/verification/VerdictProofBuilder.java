package com.jitrace.app.consumer.verification;

import com.jitrace.app.consumer.pagefact.PublishedItemFact;
import com.jitrace.app.goods.code.Code;
import com.jitrace.app.goods.code.IssuedItem;
import com.jitrace.chain.entry.CanonicalJson;
import com.jitrace.chain.gateway.ChainGateway;
import com.jitrace.chain.gateway.EntryProof;
import com.jitrace.chain.gateway.StateProof;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Creates the proof of a verdict from the data of the brand's database and the paths of the chain. */
@ApplicationScoped
public class VerdictProofBuilder {
    /** Most entries in a proof. For a longer journey, the consumer is told that it could not be checked completely. */
    private static final int ENTRIES_MAX = 500;

    private static final int UNITS_MAX = 16;
    private static final int ATTEMPTS_MAX = 3;

    private final ChainGateway chain;

    @Inject
    VerdictProofBuilder(ChainGateway chain) {
        this.chain = chain;
    }

    /** SHA-256 of the genesis document, on which every check depends: 64 hex digits. */
    public String chainId() {
        return chain.genesis().chainId();
    }

    /** The genesis document as canonical JSON; it names the validators whose signatures are checked. */
    public byte[] genesis() {
        return chain.genesis().canonical();
    }

    /** What leads from the validators of the genesis to the present ones, as canonical JSON. */
    public byte[] succession() {
        return chain.succession().canonical();
    }

    /** The proof of a verdict; empty when the verdict says nothing that can be proven. */
    public Optional<VerdictProof> prove(ProvableVerdict answer) {
        if (chain.head().height() == 0) {
            return Optional.empty();
        }
        Verdict verdict = answer.verdict();
        if (verdict.item().isPresent() && answer.ground().isPresent()) {
            return Optional.of(prove(
                    verdict.item().get(), answer.ground().get(), verdict.packs().facts()));
        }
        return verdict.state() == VerdictState.UNKNOWN && !verdict.isGuessable()
                ? Code.read(verdict.code())
                        .map(code -> new VerdictProof(chain.state("batch." + code.ref()), Optional.empty()))
                : Optional.empty();
    }

    private VerdictProof prove(IssuedItem item, ProofData ground, List<PublishedItemFact> facts) {
        SortedSet<Long> notes = facts.stream()
                .filter(PublishedItemFact::isAttached)
                .map(PublishedItemFact::entry)
                .collect(Collectors.toCollection(TreeSet::new));
        List<SignedNote> signed =
                notes.stream().flatMap(note -> signedNote(note).stream()).toList();
        List<EntryProof> entries = Stream.concat(
                        ground.leaves().stream().limit(ENTRIES_MAX).flatMap(leaf -> chain.proof(leaf).stream()),
                        signed.stream().map(SignedNote::note))
                .toList();
        VerdictProof.OfFacts ofFacts = new VerdictProof.OfFacts(
                facts.stream()
                        .flatMap(fact -> fact.documents().stream())
                        .distinct()
                        .toList(),
                signed.stream().map(SignedNote::batch).toList());
        String itemId = item.ref() + "/" + item.index();
        StateProof state = chain.state("item/" + itemId);
        List<StateProof> more =
                keys(state, ground.units()).stream().map(chain::state).toList();
        return new VerdictProof(
                state,
                Optional.of(new VerdictProof.OfItem(itemId, ground.opening(), more, entries, ground.said(), ofFacts)),
                ground.serial());
    }

    private record SignedNote(EntryProof note, EntryProof batch) {}

    /** Both lead to one checkpoint, though a new one may be published in between. Empty while none covers the note. */
    private Optional<SignedNote> signedNote(long leaf) {
        return Stream.generate(() -> chain.proof(leaf)
                        .flatMap(note -> chain.proof(leaf
                                        - 1
                                        - CanonicalJson.parse(note.leaf()).whole("i"))
                                .filter(batch -> batch.checkpoint().equals(note.checkpoint()))
                                .map(batch -> new SignedNote(note, batch))))
                .limit(ATTEMPTS_MAX)
                .flatMap(Optional::stream)
                .findFirst();
    }

    /** The keys of further states on which the verdict depends. */
    private static List<String> keys(StateProof state, Collection<String> units) {
        List<String> keys = new ArrayList<>();
        state.value().ifPresent(batch -> {
            keys.add("party." + batch.text("brand"));
            keys.add("product." + batch.text("product"));
        });
        Optional<CanonicalJson> value = state.item().flatMap(StateProof.ItemPath::value);
        value.flatMap(item -> item.optionalText("lot")).ifPresent(lot -> keys.add("lot." + lot));
        units.stream().limit(UNITS_MAX).forEach(unit -> keys.add("unit." + unit));
        return keys;
    }
}
