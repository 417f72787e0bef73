package com.jitrace.chain.epoch;

import com.jitrace.chain.checkpoint.Genesis;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The epoch documents of a chain. Without documents the chain stays in the epoch of its genesis.
 *
 * @param first the epoch of the genesis
 * @param origin first line of every checkpoint
 * @param documents ascending, one for each epoch after the first
 */
public record EpochDocuments(long first, String origin, List<EpochDocument> documents) {
    /** A chain without documents. */
    public static final EpochDocuments NONE = new EpochDocuments(0, "", List.of());

    public EpochDocuments {
        documents = documents.stream()
                .sorted(Comparator.comparingLong(EpochDocument::epoch))
                .toList();
        for (int at = 0; at < documents.size(); at++) {
            EpochDocument document = documents.get(at);
            if (document.epoch() != first + 1 + at) {
                throw new IllegalArgumentException("no document of epoch " + (first + 1 + at));
            } else if (at > 0 && document.height() < documents.get(at - 1).height()) {
                throw new IllegalArgumentException("epoch " + document.epoch() + " begins below the one before it");
            }
        }
    }

    /** Throws IllegalArgumentException if the documents are not of this chain or leave an epoch out. */
    public static EpochDocuments of(Genesis genesis, List<EpochDocument> documents) {
        if (!documents.stream().allMatch(d -> d.chain().equals(genesis.chainId()))) {
            throw new IllegalArgumentException("an epoch document of another chain");
        }
        return new EpochDocuments(genesis.epoch(), genesis.origin(), documents);
    }

    /** The newest epoch that the operators began. */
    public long present() {
        return newest().map(EpochDocument::epoch).orElse(first);
    }

    /** The newest epoch of this chain. {@link #NONE} does not know the genesis, so its own {@link #present()} would be wrong here. */
    public long present(Genesis genesis) {
        return genesis.epoch() + documents.size();
    }

    public Optional<EpochDocument> newest() {
        return documents.isEmpty() ? Optional.empty() : Optional.of(documents.get(documents.size() - 1));
    }

    /** The document whose epoch begins with the block of this height. */
    public Optional<EpochDocument> beginningAt(long height) {
        return last(d -> d.begin() == height);
    }

    /** The document whose validators sign the block of this height: it settles this height, or begins its epoch here. */
    public Optional<EpochDocument> votedBy(long height) {
        return last(d -> d.height() == height || d.begin() == height);
    }

    /** The body of the block that must be adopted at this height. */
    public Optional<byte[]> adopted(long height) {
        return last(d -> d.height() == height).flatMap(EpochDocument::block);
    }

    /** The documents that settle this height, ascending. */
    public List<EpochDocument> settling(long height) {
        return documents.stream().filter(d -> d.height() == height).toList();
    }

    /** The documents of all earlier epochs. */
    public EpochDocuments before(long epoch) {
        return new EpochDocuments(
                first, origin, documents.stream().filter(d -> d.epoch() < epoch).toList());
    }

    /** The certificates in the validators' reports. A node that has the block but not its certificate can use them. */
    public Stream<String> certificates() {
        return documents.stream().flatMap(d -> d.reports().stream()).flatMap(r -> r.certificate().stream());
    }

    private Optional<EpochDocument> last(Predicate<EpochDocument> wanted) {
        return documents.stream().filter(wanted).reduce((one, next) -> next);
    }
}
