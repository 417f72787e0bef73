package com.jitrace.app.exchange.epcis.capture;

import com.jitrace.app.exchange.epcis.reader.EpcisDelivery;
import com.jitrace.app.exchange.epcis.store.EpcisEventRepository;
import com.jitrace.app.json.JsonFactory;
import com.jitrace.app.organisation.account.Allowed;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.account.TeamService;
import com.jitrace.app.organisation.unitofwork.UnitOfWork;
import com.jitrace.chain.gateway.BatchOutcome;
import com.jitrace.chain.gateway.ChainGateway;
import com.jitrace.chain.merkle.Hash;
import com.jitrace.chain.merkle.MerkleLogTree;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.json.JsonObject;
import jakarta.json.JsonObjectBuilder;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.List;

/** Shows that a captured event is committed to the chain. */
@ApplicationScoped
@Allowed({Role.BRAND_ADMIN, Role.BRAND_USER, Role.DISTRIBUTOR, Role.SUPPLIER})
public class EpcisEventProofService {

    private final UnitOfWork unitOfWork;
    private final ChainGateway chain;
    private final TeamService teamService;
    private final EpcisAnchorRepository epcisAnchorRepository;
    private final EpcisEventRepository epcisEventRepository;
    private final EpcisDelivery.Factory deliveries;

    @Inject
    EpcisEventProofService(
            UnitOfWork unitOfWork,
            ChainGateway chain,
            TeamService teamService,
            EpcisAnchorRepository epcisAnchorRepository,
            EpcisEventRepository epcisEventRepository,
            EpcisDelivery.Factory deliveries) {
        this.deliveries = deliveries;
        this.teamService = teamService;
        this.unitOfWork = unitOfWork;
        this.chain = chain;
        this.epcisAnchorRepository = epcisAnchorRepository;
        this.epcisEventRepository = epcisEventRepository;
    }

    /** One proof for the event, and one for its error declaration, in the form of docs/spec/epcis.md. */
    public List<JsonObject> proofs(String eventId) {
        teamService.leader();
        return unitOfWork.inTransaction(() -> epcisEventRepository.withId(eventId)).stream()
                .map(event -> event.leaf() == 0 ? ofCaptured(event) : withEntry(JsonFactory.object(), event.leaf()))
                .map(JsonObjectBuilder::build)
                .toList();
    }

    private JsonObjectBuilder ofCaptured(EpcisEventRepository.Row event) {
        EpcisAnchorRepository.Anchor anchor =
                unitOfWork.inTransaction(() -> epcisAnchorRepository.anchorOf(event.id()));
        int index = Math.toIntExact(event.id() - anchor.firstEvent());
        JsonObjectBuilder proof = JsonFactory.object();
        // only the text as it was sent leads to the commitment
        String body = event.kept().text();
        if (deliveries.deliverToCaller(List.of(event)).getFirst().kept().text().equals(body)) {
            proof.add("body", body);
        }
        proof.add("hash", event.kept().hash())
                .add("salt", HexFormat.of().formatHex(anchor.commitments().salt(index)))
                .add("index", index)
                .add("size", anchor.leaves().size())
                .add("path", Hash.joined(MerkleLogTree.inclusion(anchor.leaves(), index)));
        // a note is the only entry of its batch, and follows the batch's own leaf
        return !anchor.batch().isEmpty() && chain.outcome(anchor.batch()) instanceof BatchOutcome.Final certified
                ? withEntry(proof, certified.firstIndex() + 1)
                : proof;
    }

    private JsonObjectBuilder withEntry(JsonObjectBuilder proof, long leaf) {
        chain.proof(leaf)
                .ifPresent(entry -> proof.add(
                        "entry",
                        JsonFactory.object()
                                .add("leaf", new String(entry.leaf(), StandardCharsets.UTF_8))
                                .add("index", entry.index())
                                .add("inclusion", Hash.joined(entry.path()))
                                .add("checkpoint", entry.checkpoint())));
        return proof;
    }
}
