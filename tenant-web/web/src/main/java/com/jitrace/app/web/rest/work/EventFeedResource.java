package com.jitrace.app.web.rest.work;

import com.jitrace.app.insight.feed.EventFeedService;
import com.jitrace.app.json.JsonFactory;
import com.jitrace.app.organisation.account.Allowed;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.event.PublicEventTypes;
import com.jitrace.app.organisation.event.StoredEvent;
import com.jitrace.app.web.rest.PageParameters;
import com.jitrace.app.web.rest.RequestValidation;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.json.JsonObject;
import jakarta.ws.rs.DefaultValue;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.QueryParam;
import java.util.List;
import java.util.Set;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.eclipse.microprofile.openapi.annotations.parameters.Parameter;
import org.jspecify.annotations.Nullable;

/** The event log of the signed-in organisation, for programs that follow it. */
@Path("events")
@Produces("application/json")
@RequestScoped
@Allowed({Role.OPERATOR, Role.BRAND_ADMIN, Role.BRAND_USER, Role.DISTRIBUTOR, Role.SUPPLIER, Role.AUDITOR})
public class EventFeedResource {
    private static final int EVENTS_MAX = 500;

    public record EventPage(
            List<EventAnswer> events,

            @Schema(description = "Send it as after with the next request")
            long next) {}

    @Schema(description = "Something that happened to the organisation")
    public record EventAnswer(
            @Schema(description = "Rises with gaps") long number,

            @Schema(description = "Like entry.sell; ignore types that you do not know")
            String type,

            @Schema(description = "Identifies the event among those of its type")
            String key,

            @Schema(description = "Milliseconds since 1970") long at,

            @Schema(description = "The fields depend on the type")
            JsonObject data) {

        static EventAnswer of(StoredEvent event) {
            return new EventAnswer(
                    event.number(), event.type(), event.key(), event.happenedAt(), JsonFactory.read(event.data()));
        }
    }

    @Inject
    private EventFeedService eventFeedService;

    @GET
    @Operation(operationId = "listEvents", summary = "List the events after a sequence number", description = """
            Oldest first.

            Store `next`, and send it as `after` in the next poll. `submission.refused` has the submission's id as \
            its `key`, and the `reason` in its data.

            **Types of events**

            | type | when |
            |---|---|
            | `entry.` and the [kind of entry](/manual/docs/spec/entries.md), like `entry.ship` | an entry that \
            concerns you is final; `items` counts the items that you may see, `ranges` names the first 100 ranges of \
            them |
            | `submission.refused` | the chain refused your submission, or you declined to sign it |
            | `submission.held` | a submission waits for the signature of your [own \
            key](/manual/docs/protect/own-key.md) |
            | `pack.finding` | an [industry pack](/manual/docs/customise/industry-packs.md#rules-and-findings) found \
            something in a final step |
            | `exchange.failed` | a [route](/manual/docs/integrate/connectors.md) or one of its documents needs \
            manual attention |
            | `capture.ended` | an [EPCIS capture](/manual/docs/integrate/epcis.md#capture) has ended |
            | `installation.restored` | a [restore](/manual/docs/operate/backup.md#restore): what you sent between \
            `backupAt` and `restoredAt` may be missing |
            | `job.ended` | a job has finished or failed |
            | `print-order.changed` | one of your brand's [print \
            orders](/manual/docs/protect/labels.md#print-orders) is ready, downloaded, reported, closed or withdrawn \
            |
            | `delivery.report-changed`, `delivery.report-received` | you made or changed a report of missing or \
            damaged pieces; a receiver's report has reached you |
            | `despatch.announced`, `despatch.differs`, `despatch.mended` | a \
            [despatch](/manual/docs/trace/despatches.md) to you was announced; its differences changed; all were \
            resolved |
            | `alert.raised` | an [alert](/manual/docs/protect/alerts.md) was opened or became stronger |
            | `check.code-suspected`, `check.goods-sighted` | someone checked a code whose score has reached your \
            threshold; a check of an unsold item did not match its record, with the ISO code in `place` and the city \
            in `division` |
            | `item.opened`, `item.opened-withdrawn` | a buyer [opened](/manual/docs/protect/hidden-code.md#opened) \
            an item; you withdrew that record |
            | `check.tag-doubted` | the taps of an [NFC tag](/manual/docs/protect/nfc.md) suggest a copy |
            | `goods.attempt-refused` | you tried to receive or sell goods that are recorded elsewhere |
            | `ownership.registered-far-away` | a buyer tried to register an unsold item that is missing, or \
            recorded far away |
            | `ownership.registered-unreleased` | a buyer knew the hidden code of an item that is not released |
            | `ownership.dispute-opened` | a buyer opened a [dispute](/manual/docs/protect/disputes.md) |
            | `service.recorded` | the brand or a workshop wrote into a [service \
            book](/manual/docs/protect/after-sales.md) |
            | `report.received`, `report.closed` | a consumer reported a problem; you closed one report or several |
            | `case.assigned`, `case.decided` | a [case](/manual/docs/protect/cases.md) was given to a colleague, or \
            decided |
            | `case.question-asked`, `case.question-answered` | you asked a partner; you answered a brand |
            | `partnership.changed` | a [partnership](/manual/docs/trace/trade.md#partnerships) of your brand has a \
            new `state` |
            | `sites.changed` | you added, changed or closed [sites](/manual/docs/trace/trade.md#sites) |
            | `part.codes-granted`, `part.codes-drawn` | you granted codes to a supplier; it drew some |
            | `part-order.placed`, `part-order.cancelled`, `part-order.promised` | you placed an order for parts; \
            you cancelled it; the supplier promised a date |
            | `quality.notice-given`, `quality.notice-received` | you gave a quality notice as a supplier; a \
            supplier's notice has reached you, with its `severity` |
            | `quality.notice-changed` | you wrote a notice or told your customers; a maker has narrowed, explained \
            or ended its warning |
            | `part.hold-changed`, `part.came-twice` | a hold was placed or lifted; a gate saw a code again |
            | `supply.links-changed`, `supply.failed` | your items went to a \
            [manufacturer](/manual/docs/trace/supplies.md) or came back; such a shipment was undone |
            | `supply.consent-changed`, `supply.customer-recalled` | a \
            [consent](/manual/docs/trace/supplies.md#the-makers-consent) is requested or has a new `state`; a \
            customer recalled your supplied items |
            | `quality.claim-sent`, `quality.claim-answered` | you sent a claim; the supplier answered |

            **The events of campaigns**

            | event | fields |
            |---|---|
            | `voucher.given` | `campaign`, `item`, `product`, `voucherSha256`, `unused` |
            | `vouchers.used-up` | `campaign`, `title`, `given`, `at` |

            **The events of opened items**

            | event | fields |
            |---|---|
            | `item.opened` | `batch`, `item`, `product`, `partner`, `day`, `area`, `at` |
            | `item.opened-withdrawn` | `batch`, `item`, `by`, `at` |\
            """)
    public EventPage after(
            @QueryParam("after") @DefaultValue("0") @Parameter(description = "0, or next of the last answer")
                    String after,
            @QueryParam("type") @Parameter(description = "Only events of this type; may be repeated") Set<String> types,
            @QueryParam("limit") @Parameter(description = "Fewer events than " + EVENTS_MAX) @Nullable String limit) {
        if (!after.matches("[0-9]{1,18}")) {
            throw RequestValidation.refuse(
                    "FIELD_FORM", "The parameter \"after\" must be 0, or \"next\" of the last answer.");
        }
        for (String type : types) {
            if (!PublicEventTypes.all().contains(type)) {
                throw RequestValidation.unknownEventType(type);
            }
        }
        long last = Long.parseLong(after);
        List<StoredEvent> events = eventFeedService.list(last, types, PageParameters.rows(limit, EVENTS_MAX));
        return new EventPage(
                events.stream().map(EventAnswer::of).toList(),
                events.isEmpty() ? last : events.getLast().number());
    }
}
