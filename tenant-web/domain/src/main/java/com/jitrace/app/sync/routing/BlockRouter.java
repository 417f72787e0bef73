package com.jitrace.app.sync.routing;

import com.jitrace.chain.entry.Admit;
import com.jitrace.chain.entry.Authorise;
import com.jitrace.chain.entry.Building;
import com.jitrace.chain.entry.Countersign;
import com.jitrace.chain.entry.Declaration;
import com.jitrace.chain.entry.Evidence;
import com.jitrace.chain.entry.Governed;
import com.jitrace.chain.entry.Issue;
import com.jitrace.chain.entry.KeyVeto;
import com.jitrace.chain.entry.Licence;
import com.jitrace.chain.entry.Lot;
import com.jitrace.chain.entry.Movement;
import com.jitrace.chain.entry.Note;
import com.jitrace.chain.entry.OwnKeyChange;
import com.jitrace.chain.entry.Ownership;
import com.jitrace.chain.entry.Packing;
import com.jitrace.chain.entry.Party;
import com.jitrace.chain.entry.Product;
import com.jitrace.chain.entry.Recalling;
import com.jitrace.chain.entry.Revoke;
import com.jitrace.chain.entry.Scope;
import com.jitrace.chain.entry.Stock;
import jakarta.enterprise.context.Dependent;
import jakarta.inject.Inject;
import java.util.BitSet;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Stores whom each entry of one block concerns. Blocks must be routed in their order, in a transaction on the control database. */
public final class BlockRouter {

    private final BlockEntrySlice block;
    private final RoutedSubjectRepository subjects;
    private final RoutedGoods goods;
    private final BlockAudienceRepository blockAudienceRepository;

    public BlockRouter(
            BlockAudienceRepository blockAudienceRepository,
            RoutedGoods.Factory routedGoodsFactory,
            RoutedSubjectRepository.Factory routedSubjectRepositoryFactory,
            BlockEntrySlice block) {
        this.blockAudienceRepository = blockAudienceRepository;

        this.block = block;
        this.subjects = routedSubjectRepositoryFactory.create();
        this.goods = routedGoodsFactory.create(subjects, block);
    }

    /** Returns the parties that entries of other authors concern. */
    public Set<String> route() {
        subjects.preloadBrands(block.entries().stream()
                .flatMap(line -> line.statement() instanceof Admit admit ? Stream.of(admit.party()) : Stream.empty())
                .toList());
        Set<String> receivers = new HashSet<>();
        Map<BlockAudienceRepository.Reader, BitSet> entries = new HashMap<>();
        for (int number = 0; number < block.entries().size(); number++) {
            for (BlockAudienceRepository.Reader reader : readers(block.entries().get(number))) {
                entries.computeIfAbsent(reader, first -> new BitSet()).set(number);
                if (!reader.party().equals(block.entries().get(number).author())) {
                    receivers.add(reader.party());
                }
            }
        }
        goods.flush();
        subjects.flush();
        blockAudienceRepository.store(block.height(), entries);
        return receivers;
    }

    private List<BlockAudienceRepository.Reader> readers(EntryPosition line) {
        Stream<BlockAudienceRepository.Reader> parties = Stream.concat(Stream.of(line.author()), others(line).stream())
                .map(party -> new BlockAudienceRepository.Reader(party, false));
        return line.statement() instanceof Recalling
                ? Stream.concat(parties, Stream.of(new BlockAudienceRepository.Reader(line.author(), true)))
                        .toList()
                : parties.toList();
    }

    /** The parties beside the author that an entry concerns. */
    private Set<String> others(EntryPosition line) {
        return switch (line.statement()) {
            case Governed governed -> ofGoverned(governed, line.author());
            case Declaration declaration -> ofDeclaration(declaration, line.author());
            case Movement movement -> goods.move(movement, line);
            case Packing packing -> goods.pack(packing, line);
            case Building building -> goods.build(building, line.author());
            case Stock stock -> with(subjects.of(stock.lot()), stock.to().orElse(line.author()));
            case Ownership ownership -> goods.own(line);
            case Recalling recalling -> {
                if (recalling.scope() instanceof Scope.OfUnit unit) {
                    goods.step(unit.unit(), "", line);
                }
                yield Set.of();
            }
            case Evidence evidence -> Set.of();
        };
    }

    private Set<String> ofGoverned(Governed governed, String author) {
        if (governed instanceof Party party) {
            return with(subjects.brandOf(party.party()), party.party());
        } else if (governed instanceof Licence licence) {
            subjects.add(licence.licence(), Set.of(author));
            return Set.of(licence.brand());
        }
        return Set.of();
    }

    private Set<String> ofDeclaration(Declaration declaration, String author) {
        return switch (declaration) {
            case Lot lot -> {
                subjects.add(lot.lot(), Set.of(author));
                yield Set.of();
            }
            case Issue issue -> {
                subjects.add(issue.batch(), Set.of(issue.brand()));
                yield subjects.of(issue.licence());
            }
            case Authorise given -> {
                Set<String> parties = with(subjects.brandOf(author), given.to());
                subjects.add(given.auth(), with(parties, author));
                given.parent().ifPresent(parent -> subjects.add(parent, Set.of(given.to())));
                yield parties;
            }
            case Revoke revoke -> subjects.of(revoke.auth());
            case Admit admit -> with(subjects.brandOf(admit.party()), admit.party());
            case Product product -> Set.of();
            case Note note -> Set.of();
            case KeyVeto veto -> Set.of();
            case Countersign countersign -> Set.of();
            case OwnKeyChange change -> Set.of(change.brand());
        };
    }

    private static Set<String> with(Collection<String> parties, String another) {
        return Stream.concat(parties.stream(), Stream.of(another)).collect(Collectors.toSet());
    }

    /** Holds what each {@link BlockRouter} needs, so that its callers do not. */
    @Dependent
    public static class Factory {
        private final BlockAudienceRepository blockAudienceRepository;
        private final RoutedGoods.Factory routedGoodsFactory;
        private final RoutedSubjectRepository.Factory routedSubjectRepositoryFactory;

        @Inject
        Factory(
                BlockAudienceRepository blockAudienceRepository,
                RoutedGoods.Factory routedGoodsFactory,
                RoutedSubjectRepository.Factory routedSubjectRepositoryFactory) {
            this.blockAudienceRepository = blockAudienceRepository;
            this.routedGoodsFactory = routedGoodsFactory;
            this.routedSubjectRepositoryFactory = routedSubjectRepositoryFactory;
        }

        public BlockRouter create(BlockEntrySlice block) {
            return new BlockRouter(blockAudienceRepository, routedGoodsFactory, routedSubjectRepositoryFactory, block);
        }
    }
}
