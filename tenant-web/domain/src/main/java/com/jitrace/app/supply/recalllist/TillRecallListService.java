package com.jitrace.app.supply.recalllist;

import com.jitrace.app.identifier.PartyId;
import com.jitrace.app.organisation.account.Allowed;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.key.Keyring;
import com.jitrace.app.organisation.key.OrganisationKeyRepository;
import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.organisation.tenancy.OrganisationDirectory;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.app.organisation.tenancy.Party;
import com.jitrace.app.organisation.tenancy.PartyScope;
import com.jitrace.app.organisation.unitofwork.UnitOfWork;
import com.jitrace.app.sync.projection.ProjectionProgress;
import com.jitrace.chain.entry.CanonicalJson;
import com.jitrace.chain.signing.SecretKey;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Gives a shop the recall list of each brand that it works for. A partner whose authorisations have ended still gets it, because it may hold stock. */
@ApplicationScoped
@Allowed({Role.BRAND_ADMIN, Role.BRAND_USER, Role.DISTRIBUTOR, Role.CLERK})
public class TillRecallListService {
    private static final String TAG = "jitrace/v1/recall-list\n";

    /**
     * @param brand its party on the chain
     * @param list canonical JSON
     * @param key the brand's public key on the chain, in base64
     */
    public record SignedList(PartyId brand, String list, String key, String signature) {}

    private final UnitOfWork unitOfWork;
    private final Databases databases;
    private final OrganisationDirectory organisationDirectory;
    private final RecalledCodeFinder recalledCodeFinder;
    private final Keyring keyring;
    private final ProjectionProgress projection;
    private final OrganisationKeyRepository organisationKeyRepository;

    @Inject
    TillRecallListService(
            UnitOfWork unitOfWork,
            Databases databases,
            OrganisationDirectory organisationDirectory,
            RecalledCodeFinder recalledCodeFinder,
            Keyring keyring,
            ProjectionProgress projection,
            OrganisationKeyRepository organisationKeyRepository) {
        this.unitOfWork = unitOfWork;
        this.databases = databases;
        this.organisationDirectory = organisationDirectory;
        this.recalledCodeFinder = recalledCodeFinder;
        this.keyring = keyring;
        this.projection = projection;
        this.organisationKeyRepository = organisationKeyRepository;
    }

    public List<SignedList> all() {
        return brands().map(this::signed).toList();
    }

    /** The filter that a brand's list names by its hash; empty for a brand that the caller does not work for. */
    public Optional<byte[]> filter(PartyId brand) {
        return brands().filter(party -> party.id().equals(brand))
                .findFirst()
                .map(party -> recalledCodeFinder.of(party.tenant()).filter().bytes());
    }

    private Stream<Party> brands() {
        return organisationDirectory.parties(unitOfWork.user().organisation(), PartyScope.ACTIVE_OR_FORMER).stream()
                .map(Party::tenant)
                .distinct()
                .flatMap(brand -> organisationDirectory.ownParty(brand).stream());
    }

    private SignedList signed(Party party) {
        OrganisationId brand = party.tenant();
        ProjectionProgress.Progress progress = projection.of(brand);
        RecalledCodeFinder.Snapshot codes = recalledCodeFinder.of(brand);
        String list = CanonicalJson.EMPTY
                .with("brand", party.id().value())
                .with("asOf", progress.completeAt(codes.cursor()).time())
                .with("batches", codes.batches())
                .with("unlisted", codes.unlisted())
                .with("filter", codes.filter().json())
                .toString();
        SecretKey key = SecretKey.ofSeed(databases.readOnly(
                brand,
                () -> keyring.seed(
                        brand,
                        organisationKeyRepository.findPartyKey(party.id()).orElseThrow())));
        return new SignedList(
                party.id(),
                list,
                key.publicKey().base64(),
                Base64.getEncoder().encodeToString(key.sign((TAG + list).getBytes(StandardCharsets.UTF_8))));
    }
}
