package com.jitrace.app.channel.detection;

import com.jitrace.app.channel.alert.AlertFinding;
import com.jitrace.app.channel.alert.AlertKind;
import com.jitrace.app.channel.alert.Strength;
import com.jitrace.app.consumer.scananalysis.Concern;
import com.jitrace.app.consumer.scananalysis.SightingRepository;
import com.jitrace.app.geo.Areas;
import com.jitrace.app.goods.mark.GoodsMark;
import com.jitrace.app.goods.mark.GoodsMarkRepository;
import com.jitrace.app.goods.mark.MarkedGoods;
import com.jitrace.app.goods.selection.Pieces;
import com.jitrace.app.organisation.tenancy.Sql;
import com.jitrace.app.sync.readmodel.StockQueries;
import com.jitrace.app.sync.readmodel.Run;
import java.util.ArrayList;
import java.util.List;
import org.hibernate.Session;

/** Finds lost and stolen goods that have turned up, in the caller's transaction on the brand's database. The subject is the id of their mark. */
record LossFindings(Session session) {
    private record HandledItems(String ref, int firstIndex, int lastIndex, String places, String holder) {}

    /** They name no partner, because the one that expected the goods is not to blame. */
    List<AlertFinding> checked() {
        List<AlertFinding> findings = new ArrayList<>();
        for (MarkedGoods loss : new GoodsMarkRepository(session).losses()) {
            SightingRepository sightings =
                    new SightingRepository(session, SightingRepository.among(GoodsMarkRepository.lostItems(loss.id()))).with(Concern.LOST);
            SightingRepository.Sum sum = sightings.sum();
            if (sum.items() > 0) {
                findings.add(SightingFindings.backedBy(
                        sightings,
                        finding(
                                AlertKind.LOST_GOODS_CHECKED,
                                loss,
                                "",
                                sum.productId(),
                                SightingFindings.extent(sightings))));
            }
        }
        return findings;
    }

    List<AlertFinding> recorded() {
        List<AlertFinding> findings = new ArrayList<>();
        BrandGoodsQueries names = new BrandGoodsQueries(session);
        for (MarkedGoods loss : new GoodsMarkRepository(session).losses()) {
            List<HandledItems> steps = Sql.of(
                            "? ORDER BY ref, first_index", StockQueries.handledAmong(GoodsMarkRepository.lostItems(loss.id())))
                    .list(session, HandledItems.class);
            if (!steps.isEmpty()) {
                Pieces items = Pieces.of(steps.stream()
                        .map(step -> new Pieces.Stretch(step.ref(), new Run.Span(step.firstIndex(), step.lastIndex())))
                        .toList());
                List<String> places = steps.stream()
                        .map(HandledItems::places)
                        .filter(Areas::known)
                        .distinct()
                        .toList();
                findings.add(finding(
                        AlertKind.LOST_GOODS_RECORDED,
                        loss,
                        names.partner(steps.getFirst().holder()),
                        items.refs().size() == 1
                                ? names.product(steps.getFirst().ref()).orElse("")
                                : "",
                        new AlertFinding.Extent(items.count(), 1, places)));
            }
        }
        return findings;
    }

    private static AlertFinding finding(
            AlertKind kind, MarkedGoods loss, String partner, String product, AlertFinding.Extent extent) {
        return new AlertFinding(
                kind,
                String.valueOf(loss.id()),
                Strength.STRONG,
                partner,
                new AlertFinding.Goods(product, "", "", -1),
                extent,
                List.of(
                        new AlertFinding.Reason(
                                loss.mark() == GoodsMark.STOLEN ? "marked-stolen" : "marked-lost", loss.title()),
                        new AlertFinding.Reason("marked-items", loss.items())));
    }
}
