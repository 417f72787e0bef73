package com.jitrace.app.web.rest.assembly;

import com.jitrace.app.identifier.PartyId;
import com.jitrace.app.supply.part.PartRecordOrigin;
import com.jitrace.app.supply.source.PartSource;
import com.jitrace.app.supply.source.PartSourceReader;
import com.jitrace.app.supply.trace.ItemStateCounts;
import com.jitrace.app.supply.trace.TraceNode;
import com.jitrace.app.sync.readmodel.InstalledPartRange;
import com.jitrace.app.text.IndexSpan;
import java.util.List;
import java.util.Optional;
import org.eclipse.microprofile.openapi.annotations.media.Schema;

@Schema(
        name = "TraceStop",
        description =
                "Items, counted pieces (with lot and product only), or a sealed stop (with neither). Status, custodian, addressee and place are what all its items have in common, else empty.")
public record AssemblyTraceNode(
        @Schema(description = "From 0, in the order of the trace")
        int id,

        @Schema(description = "The id of the previous stop; -1 for a start")
        int before,

        @Schema(description = "Steps from the start") int depth,
        long count,

        @Schema(description = "This organisation may not see it")
        boolean sealed,

        @Schema(description = "False once the parts were taken out again")
        boolean together,

        @Schema(description = "Like 7F3KQ/0-9") Optional<String> items,
        @Schema(description = "The product's name") Optional<String> product,

        @Schema(description = "Its label, or its id on the chain")
        Optional<String> lot,

        Optional<String> status,
        @Schema(description = "A party") Optional<String> custodian,

        @Schema(description = "The party to which they are on the way")
        Optional<String> addressee,

        @Schema(description = "An ISO 3166-2 region") Optional<String> place,

        @Schema(description = "The items by their state, the largest group first")
        Optional<List<TraceState>> states,

        @Schema(description = "The party that recorded the making")
        Optional<String> maker,

        @Schema(description = "How many part records this organisation has")
        Optional<Integer> records,

        @Schema(description = "The entry that built one into the other")
        Optional<TraceEntry> in,

        @Schema(description = "The entry that separated them again")
        Optional<TraceEntry> out,

        @Schema(description = "Of a material, like 35.5 g; count is then rounded up")
        Optional<String> amount,

        @Schema(description = "For a manufacturer's supplied parts: that of the first")
        Optional<TraceSource> source) {
    public record TraceSource(
            @Schema(
                    description =
                            "The code, serial number or mark on the part; of a secret one only its ends, like 7F3KQ…9PKC")
            String label,

            @Schema(description = "Its maker's, or empty") String serial,
            @Schema(description = "A name") String maker,
            @Schema(description = "A name") String supplier,

            @Schema(description = "Present if the manufacturer has signed the record for its supplier")
            Optional<PartRecordOrigin> entered) {
        static TraceSource of(PartSource part) {
            return new TraceSource(part.label(), part.serial(), part.maker(), part.supplier(), part.entered());
        }
    }

    public record TraceState(String status, String custodian, String addressee, String place, long count) {
        static List<TraceState> of(ItemStateCounts standings) {
            return standings.all().stream()
                    .map(one -> new TraceState(
                            one.status(),
                            one.custodian().value(),
                            one.addressee().value(),
                            one.place(),
                            one.items()))
                    .toList();
        }
    }

    @Schema(description = "For a sealed stop it has only entry and time, which the chain publishes")
    public record TraceEntry(
            @Schema(description = "Its index in the log") long entry,
            @Schema(description = "Milliseconds since 1970") long time,
            @Schema(description = "A party") Optional<String> by,
            @Schema(description = "An ISO 3166-2 region") Optional<String> place) {
        static Optional<TraceEntry> of(InstalledPartRange.Deed deed, boolean sealed) {
            if (deed.leaf() == 0) {
                return Optional.empty();
            }
            Optional<InstalledPartRange.Deed> visible = sealed ? Optional.empty() : Optional.of(deed);
            return Optional.of(new TraceEntry(
                    deed.leaf(),
                    deed.time(),
                    visible.map(InstalledPartRange.Deed::author).map(PartyId::value),
                    visible.map(InstalledPartRange.Deed::region)));
        }
    }

    static AssemblyTraceNode of(TraceNode node, PartSourceReader sources) {
        boolean sealed = node.content() instanceof TraceNode.Sealed;
        Optional<TraceNode.Items> items =
                node.content() instanceof TraceNode.Items some ? Optional.of(some) : Optional.empty();
        Optional<TraceNode.Pieces> pieces =
                node.content() instanceof TraceNode.Pieces some ? Optional.of(some) : Optional.empty();
        Optional<ItemStateCounts> standings = items.map(TraceNode.Items::standings);
        return new AssemblyTraceNode(
                node.id(),
                node.before(),
                node.depth(),
                node.content().count(),
                sealed,
                node.together(),
                items.map(some -> some.items().name()),
                items.map(TraceNode.Items::product).or(() -> pieces.map(TraceNode.Pieces::product)),
                items.map(TraceNode.Items::lot).or(() -> pieces.map(TraceNode.Pieces::lot)),
                standings.map(all -> all.common(ItemStateCounts.Standing::status)),
                standings.map(all -> all.common(standing -> standing.custodian().value())),
                standings.map(all -> all.common(standing -> standing.addressee().value())),
                standings.map(all -> all.common(ItemStateCounts.Standing::place)),
                standings.map(TraceState::of),
                items.map(TraceNode.Items::maker).map(PartyId::value),
                items.map(TraceNode.Items::records),
                TraceEntry.of(node.in(), sealed),
                TraceEntry.of(node.out(), sealed),
                pieces.flatMap(TraceNode.Pieces::amount),
                items.map(TraceNode.Items::items)
                        .flatMap(some -> sources.read(some.ref(), new IndexSpan(some.first(), some.first())).stream()
                                .findFirst())
                        .map(TraceSource::of));
    }
}
