package com.jitrace.chain.simulation.council;

import com.jitrace.chain.adapter.segment.SegmentBlockStore;
import com.jitrace.chain.checkpoint.Genesis;
import com.jitrace.chain.checkpoint.ValidatorSet;
import com.jitrace.chain.gateway.BatchOutcome;
import com.jitrace.chain.validator.SigningWatermark;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Tells whether a chain without faults makes progress, and if not, whether the honest votes are split. */
record Standstill(Genesis genesis, Record record) {
    static boolean allFinal(List<Member> honest, String good) {
        return !good.isEmpty()
                && honest.stream().allMatch(m -> m.gateway().outcome(good) instanceof BatchOutcome.Final)
                && honest.stream()
                                .map(m -> m.gateway().head().height())
                                .distinct()
                                .count()
                        == 1;
    }

    static String picture(List<Member> honest) {
        StringBuilder out = new StringBuilder();
        honest.forEach(m -> out.append(m.name)
                .append(' ')
                .append(m.gateway().head())
                .append(" waiting at ")
                .append(votedHeight(m))
                .append("; "));
        return out.toString();
    }

    private static long votedHeight(Member member) {
        SegmentBlockStore blocks = member.disk.blocks(member.shared.genesis().chainId());
        return blocks.height() > blocks.certified() ? blocks.height() : -1;
    }

    /**
     * Whether no block can get a quorum at the next height, because of honest votes for different blocks or because of larger sizes signed before.
     */
    boolean split(List<Member> honest) {
        ValidatorSet set = record.setAt(record.blocks() + 1);
        List<Member> voters =
                honest.stream().filter(m -> set.named(m.name).isPresent()).toList();
        Map<String, Integer> votes = new HashMap<>();
        int free = 0;
        for (Member member : voters) {
            SigningWatermark mark = member.disk.blocks(genesis.chainId()).watermark();
            if (mark.epoch() == member.epoch()
                    && mark.size() > member.gateway().head().size()) {
                votes.merge(mark.toString(), 1, Integer::sum);
            } else {
                free++;
            }
        }
        int most = votes.values().stream().mapToInt(v -> v).max().orElse(0);
        return votes.size() > 1 && most + free < set.quorum()
                || votes.size() == 1 && free < set.quorum() && voters.size() - most < set.quorum();
    }
}
