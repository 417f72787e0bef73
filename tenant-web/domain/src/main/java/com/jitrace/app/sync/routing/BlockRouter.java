package com.jitrace.app.sync.routing;

import com.jitrace.app.identifier.PartyId;
import com.jitrace.chain.entry.AdmitStatement;
import com.jitrace.chain.entry.AssemblyStatement;
import com.jitrace.chain.entry.AuthoriseStatement;
import com.jitrace.chain.entry.CodeLicenceStatement;
import com.jitrace.chain.entry.CountedPartsStatement;
import com.jitrace.chain.entry.CountersignStatement;
import com.jitrace.chain.entry.DocumentCommitmentStatement;
import com.jitrace.chain.entry.EquivocationStatement;
import com.jitrace.chain.entry.GovernanceStatement;
import com.jitrace.chain.entry.IssueCodesStatement;
import com.jitrace.chain.entry.KeyVetoStatement;
import com.jitrace.chain.entry.LotStatement;
import com.jitrace.chain.entry.MovementStatement;
import com.jitrace.chain.entry.NewPartyStatement;
import com.jitrace.chain.entry.OwnKeyChangeStatement;
import com.jitrace.chain.entry.OwnershipStatement;
import com.jitrace.chain.entry.PackingStatement;
import com.jitrace.chain.entry.PartyMasterDataStatement;
import com.jitrace.chain.entry.ProductStatement;
import com.jitrace.chain.entry.RecallOrLiftStatement;
import com.jitrace.chain.entry.RecallScope;
import com.jitrace.chain.entry.RevokeAuthorisationStatement;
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

/** Stores whom each entry of a block concerns. Blocks must be routed in their order, in a transaction on the control database. */
@Dependent
public class BlockRouter {

    private final EntryRecipientRepository entryRecipientRepository;
    private final GoodsHolderTracker.Factory goodsHolderTrackerFactory;
    private final SubjectFollowerPartyRepository.Factory subjectFollowerPartyRepositoryFactory;

    @Inject
    BlockRouter(
            EntryRecipientRepository entryRecipientRepository,
            GoodsHolderTracker.Factory goodsHolderTrackerFactory,
            SubjectFollowerPartyRepository.Factory subjectFollowerPartyRepositoryFactory) {
        this.entryRecipientRepository = entryRecipientRepository;
        this.goodsHolderTrackerFactory = goodsHolderTrackerFactory;
        this.subjectFollowerPartyRepositoryFactory = subjectFollowerPartyRepositoryFactory;
    }

    /** Returns the parties that entries of other authors concern. */
    public Set<PartyId> route(BlockEntrySlice block) {
        SubjectFollowerPartyRepository subjects = subjectFollowerPartyRepositoryFactory.create();
        GoodsHolderTracker goods = goodsHolderTrackerFactory.create(subjects, block);
        subjects.preloadBrands(block.entries().stream()
                .flatMap(line -> line.statement() instanceof AdmitStatement admit
                        ? Stream.of(new PartyId(admit.party()))
                        : Stream.empty())
                .toList());
        Set<PartyId> receivers = new HashSet<>();
        Map<EntryRecipientRepository.Reader, BitSet> entries = new HashMap<>();
        for (int number = 0; number < block.entries().size(); number++) {
            for (EntryRecipientRepository.Reader reader :
                    readers(block.entries().get(number), subjects, goods)) {
                entries.computeIfAbsent(reader, first -> new BitSet()).set(number);
                if (!reader.party().equals(block.entries().get(number).author())) {
                    receivers.add(reader.party());
                }
            }
        }
        goods.flush();
        subjects.flush();
        entryRecipientRepository.store(block.height(), entries);
        return receivers;
    }

    private static List<EntryRecipientRepository.Reader> readers(
            EntryPosition line, SubjectFollowerPartyRepository subjects, GoodsHolderTracker goods) {
        Stream<EntryRecipientRepository.Reader> parties = Stream.concat(
                        Stream.of(line.author()), others(line, subjects, goods).stream())
                .map(party -> new EntryRecipientRepository.Reader(party, false));
        return line.statement() instanceof RecallOrLiftStatement
                ? Stream.concat(parties, Stream.of(new EntryRecipientRepository.Reader(line.author(), true)))
                        .toList()
                : parties.toList();
    }

    /** The parties beside the author that an entry concerns. */
    private static Set<PartyId> others(
            EntryPosition line, SubjectFollowerPartyRepository subjects, GoodsHolderTracker goods) {
        return switch (line.statement()) {
            case GovernanceStatement governed -> ofGoverned(governed, line.author(), subjects);
            case PartyMasterDataStatement declaration -> ofDeclaration(declaration, line.author(), subjects);
            case MovementStatement movement -> goods.move(movement, line);
            case PackingStatement packing -> goods.pack(packing, line);
            case AssemblyStatement building -> goods.build(building, line.author());
            case CountedPartsStatement stock ->
                with(subjects.of(stock.lot()), stock.to().map(PartyId::new).orElse(line.author()));
            case OwnershipStatement ownership -> goods.own(line);
            case RecallOrLiftStatement recalling -> {
                if (recalling.scope() instanceof RecallScope.OfUnit unit) {
                    goods.step(unit.unit(), PartyId.NONE, line);
                }
                yield Set.of();
            }
            case EquivocationStatement evidence -> Set.of();
        };
    }

    private static Set<PartyId> ofGoverned(
            GovernanceStatement governed, PartyId author, SubjectFollowerPartyRepository subjects) {
        if (governed instanceof NewPartyStatement party) {
            return with(subjects.brandOf(new PartyId(party.party())), new PartyId(party.party()));
        } else if (governed instanceof CodeLicenceStatement licence) {
            subjects.add(licence.licence(), Set.of(author));
            return Set.of(new PartyId(licence.brand()));
        }
        return Set.of();
    }

    private static Set<PartyId> ofDeclaration(
            PartyMasterDataStatement declaration, PartyId author, SubjectFollowerPartyRepository subjects) {
        return switch (declaration) {
            case LotStatement lot -> {
                subjects.add(lot.lot(), Set.of(author));
                yield Set.of();
            }
            case IssueCodesStatement issue -> {
                subjects.add(issue.batch(), Set.of(new PartyId(issue.brand())));
                yield subjects.of(issue.licence());
            }
            case AuthoriseStatement given -> {
                Set<PartyId> parties = with(subjects.brandOf(author), new PartyId(given.to()));
                subjects.add(given.auth(), with(parties, author));
                given.parent().ifPresent(parent -> subjects.add(parent, Set.of(new PartyId(given.to()))));
                yield parties;
            }
            case RevokeAuthorisationStatement revoke -> subjects.of(revoke.auth());
            case AdmitStatement admit -> with(subjects.brandOf(new PartyId(admit.party())), new PartyId(admit.party()));
            case ProductStatement product -> Set.of();
            case DocumentCommitmentStatement note -> Set.of();
            case KeyVetoStatement veto -> Set.of();
            case CountersignStatement countersign -> Set.of();
            case OwnKeyChangeStatement change -> Set.of(new PartyId(change.brand()));
        };
    }

    private static Set<PartyId> with(Collection<PartyId> parties, PartyId another) {
        return Stream.concat(parties.stream(), Stream.of(another)).collect(Collectors.toSet());
    }
}
