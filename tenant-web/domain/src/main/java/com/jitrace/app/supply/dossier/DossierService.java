package com.jitrace.app.supply.dossier;

import com.jitrace.app.goods.selection.ItemSet;
import com.jitrace.app.goods.transport.WaypointProofCollector;
import com.jitrace.app.organisation.account.Allowed;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.account.SignedInUser;
import com.jitrace.app.organisation.unitofwork.UnitOfWork;
import com.jitrace.app.supply.attachment.AttachmentReader;
import com.jitrace.app.supply.attachment.AttachmentRow;
import com.jitrace.app.supply.attachment.FileAttachment;
import com.jitrace.app.supply.source.PartSourceReader;
import com.jitrace.app.supply.trace.Trace;
import com.jitrace.app.supply.trace.TraceNode;
import com.jitrace.app.supply.trace.TraceService;
import com.jitrace.app.text.ItemNumberRange;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.stream.Stream;

/**
 * Creates the dossier of an item: everything that the signed-in organisation may see of the item and its parts, with proofs. Each one is entered in
 * the organisation's security log.
 */
@ApplicationScoped
@Allowed({Role.BRAND_ADMIN, Role.BRAND_USER, Role.DISTRIBUTOR, Role.SUPPLIER, Role.CLERK, Role.AUDITOR})
public class DossierService {
    /** Most entries in a dossier. */
    public static final int ENTRIES_MAX = 2_000;

    public sealed interface Outcome permits Made, NotMade, Unknown {}

    /**
     * A dossier.
     *
     * @param name of the file
     * @param zip the caller closes it
     */
    public record Made(String name, DossierFile zip) implements Outcome {}

    /** @param code key of the text that says what to do */
    public record NotMade(String code) implements Outcome {}

    /** This organisation knows no such item. */
    public record Unknown() implements Outcome {}

    private final UnitOfWork unitOfWork;
    private final TraceService traceService;
    private final PartSourceReader sources;
    private final DossierWriter writer;
    private final WaypointProofCollector waypointProofCollector;
    private final AttachmentReader attachmentReader;

    @Inject
    DossierService(
            UnitOfWork unitOfWork,
            TraceService traceService,
            PartSourceReader sources,
            DossierWriter writer,
            WaypointProofCollector waypointProofCollector,
            AttachmentReader attachmentReader) {
        this.attachmentReader = attachmentReader;
        this.waypointProofCollector = waypointProofCollector;
        this.unitOfWork = unitOfWork;
        this.traceService = traceService;
        this.sources = sources;
        this.writer = writer;
    }

    /**
     * The dossier of one item. Throws {@link com.jitrace.app.limit.NoFreeSlotException} when too many are asked for at the same time.
     *
     * @param of the item's code, link or name
     */
    public Outcome read(String of) {
        SignedInUser who = unitOfWork.user();
        Optional<Trace> trace = traceService.readBack(of);
        if (trace.isEmpty()) {
            return new Unknown();
        }
        List<ItemNumberRange> items = trace.get().nodes().stream()
                .flatMap(node ->
                        node.content() instanceof TraceNode.Items some ? Stream.of(some.items()) : Stream.empty())
                .distinct()
                .toList();
        long beginnings =
                trace.get().nodes().stream().filter(node -> node.before() < 0).count();
        if (beginnings != 1 || items.isEmpty() || items.get(0).count() != 1) {
            return new NotMade("dossier.one-item");
        }
        SortedSet<Long> leaves = writer.leaves(who.organisation(), trace.get());
        Optional<WaypointProofCollector.WayProof> way = waypointProofCollector.of(ItemSet.of(items));
        way.ifPresent(proof -> leaves.addAll(proof.leaves()));
        List<FileAttachment> attachments = items.stream()
                .flatMap(some -> attachmentReader.ofItems(some.ref(), some.span()).stream())
                .map(AttachmentRow::attachment)
                .distinct()
                .toList();
        if (attachments.stream().anyMatch(FileAttachment::isPending)) {
            return new NotMade("dossier.not-yet");
        }
        attachments.forEach(one -> leaves.add(one.leafIndex()));
        if (way.isEmpty() || trace.get().more() || trace.get().deeper() || leaves.size() > ENTRIES_MAX) {
            return new NotMade("dossier.too-large");
        }
        return writer.write(
                who, items, leaves, way.get().documents(), attachments, DossierSummary.of(trace.get(), sources));
    }
}
