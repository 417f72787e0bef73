package com.jitrace.app.consumer.verification;

import com.jitrace.app.goods.adoption.AdoptedSerialLookup;
import com.jitrace.app.goods.code.CodeLookup;
import com.jitrace.chain.gateway.EntryProof;
import com.jitrace.chain.gateway.StateProof;
import java.util.List;
import java.util.Optional;

/**
 * Everything that is needed to check a verdict with the validators' keys (docs/spec/proof.md).
 *
 * @param state the item's latest state, or the absence of a batch with the code's reference
 * @param item the proof of an issued item
 */
public record VerdictProof(
        StateProof state, Optional<OfItem> item, Optional<AdoptedSerialLookup.SerialOpening> serial) {
    public VerdictProof(StateProof state, Optional<OfItem> item) {
        this(state, item, Optional.empty());
    }

    /** For a copy that stays public for good: without the serial, and without what the brand may stop showing. */
    public VerdictProof forSite() {
        return new VerdictProof(
                state,
                item.map(one -> new OfItem(one.id(), one.code(), one.more(), one.entries(), one.said(), OfFacts.NONE)));
    }

    /**
     * The proof of an issued item.
     *
     * @param id {@code ref/index}
     * @param code salt and path of the code in the batch's commitment
     * @param more further states on which the verdict depends: brand, product, lot, packed units
     * @param entries the issue entry and every entry that names the item or a unit that contained it
     * @param said contents of which the chain has only hashes
     */
    public record OfItem(
            String id,
            CodeLookup.CodeOpening code,
            List<StateProof> more,
            List<EntryProof> entries,
            Said said,
            OfFacts facts) {
        public OfItem {
            more = List.copyOf(more);
            entries = List.copyOf(entries);
        }
    }

    /**
     * What leads from the entries to the step values and files that the answer shows.
     *
     * @param documents canonical JSON
     * @param batches the leaves that say who signed the notes of files
     */
    public record OfFacts(List<String> documents, List<EntryProof> batches) {
        static final OfFacts NONE = new OfFacts(List.of(), List.of());
    }

    /**
     * Contents of which the chain has only hashes.
     *
     * @param openings of the places in the journey
     * @param sheet the product data as canonical JSON; empty while their newest version is not on the chain yet
     */
    public record Said(List<Opened> openings, Optional<String> sheet) {
        public Said {
            openings = List.copyOf(openings);
        }
    }

    /**
     * An opened commitment.
     *
     * @param value canonical JSON
     */
    public record Opened(byte[] salt, String value) {
        public Opened {
            salt = salt.clone();
        }
    }
}
