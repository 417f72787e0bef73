package com.jitrace.app.consumer.verification;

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

/** Creates the proof of a verdict from the data of the brand's database and the paths of the chain. */
@ApplicationScoped
public class Proving {
    /** Most entries in a proof. For a longer journey, the consumer is told that it could not be checked completely. */
    private static final int ENTRIES_MAX = 500;

    private static final int UNITS_MAX = 16;

    private final ChainGateway chain;

    @Inject
    Proving(ChainGateway chain) {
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
    public Optional<Proof> prove(ProvableVerdict answer) {
        if (chain.head().height() == 0) {
            return Optional.empty();
        }
        Verdict verdict = answer.verdict();
        if (verdict.item().isPresent() && answer.ground().isPresent()) {
            return Optional.of(prove(verdict.item().get(), answer.ground().get()));
        }
        return verdict.state() == State.UNKNOWN && !verdict.isGuessable()
                ? Code.read(verdict.code()).map(code -> new Proof(chain.state("batch." + code.ref()), Optional.empty()))
                : Optional.empty();
    }

    private Proof prove(IssuedItem item, ProofData ground) {
        List<EntryProof> entries = ground.leaves().stream()
                .limit(ENTRIES_MAX)
                .flatMap(leaf -> chain.proof(leaf).stream())
                .toList();
        String itemId = item.ref() + "/" + item.index();
        StateProof state = chain.state("item/" + itemId);
        List<StateProof> more =
                keys(state, ground.units()).stream().map(chain::state).toList();
        return new Proof(
                state,
                Optional.of(new Proof.OfItem(itemId, ground.opening(), more, entries, ground.said())),
                ground.serial());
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
