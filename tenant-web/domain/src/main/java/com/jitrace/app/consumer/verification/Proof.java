package com.jitrace.app.consumer.verification;

import com.jitrace.app.goods.adoption.AdoptedSerials;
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
public record Proof(StateProof state, Optional<OfItem> item, Optional<AdoptedSerials.SerialOpening> serial) {
    public Proof(StateProof state, Optional<OfItem> item) {
        this(state, item, Optional.empty());
    }

    public Proof withoutSerial() {
        return new Proof(state, item);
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
            String id, CodeLookup.CodeOpening code, List<StateProof> more, List<EntryProof> entries, Said said) {
        public OfItem {
            more = List.copyOf(more);
            entries = List.copyOf(entries);
        }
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
