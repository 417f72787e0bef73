package com.jitrace.app.sync.projection;

import com.jitrace.app.identifier.PartyId;
import com.jitrace.app.sync.readmodel.MovementOnBehalfDetector;
import com.jitrace.app.sync.routing.EntryPosition;
import com.jitrace.chain.entry.CorrectStatement;
import com.jitrace.chain.entry.EventGoods;
import com.jitrace.chain.entry.MovementStatement;
import com.jitrace.chain.entry.PackGoodsStatement;
import com.jitrace.chain.entry.ReceiveStatement;
import com.jitrace.chain.entry.ReturnStatement;
import com.jitrace.chain.entry.SellStatement;
import com.jitrace.chain.entry.ShipStatement;
import com.jitrace.chain.entry.Statement;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The entries of one signed batch by which a brand records a step for a partner. They begin with the brand's order to ship the goods to itself.
 * The projection must know the step at that order, so it looks ahead in the batch; {@link MovementOnBehalfDetector} finds it in a stored journey.
 *
 * @param line that order
 */
record StepOnBehalf(EntryPosition line) {
    /** The brand's receipt stands between the order and the sale. */
    private static final int ENTRIES_UNTIL_SALE = 2;

    static Optional<StepOnBehalf> begunBy(EntryPosition line) {
        return isOrderToItself(line.statement(), line.author())
                ? Optional.of(new StepOnBehalf(line))
                : Optional.empty();
    }

    /** Whether the entry is the brand's receipt for a partner's sale. */
    static boolean isReceiptBeforeSale(EntryPosition line) {
        return beginsSale(line, 1);
    }

    static boolean isReportedSale(EntryPosition line) {
        return beginsSale(line, ENTRIES_UNTIL_SALE);
    }

    private static boolean beginsSale(EntryPosition line, int entriesBack) {
        return line.place() >= entriesBack
                && begunBy(new EntryPosition(line.height(), line.time(), line.batch(), line.place() - entriesBack))
                        .flatMap(StepOnBehalf::sale)
                        .isPresent();
    }

    /** Whether the entry is the order that gives goods back to a partner after a correction or a buyer's return. It is no new shipment. */
    static boolean isRestoration(EntryPosition line) {
        return line.statement() instanceof ShipStatement ship
                && ship.from().isPresent()
                && !ship.to().equals(line.author().value())
                && line.place() > 0
                && line.batch().statements().get(line.place() - 1) instanceof MovementStatement before
                && (before instanceof CorrectStatement || before instanceof ReturnStatement)
                && before.goods().equals(ship.goods())
                && before.details().at().equals(ship.details().at());
    }

    /** The partner's sale, if that is the step. */
    Optional<SellStatement> sale() {
        return following()
                .skip(ENTRIES_UNTIL_SALE - 1L)
                .limit(1)
                .filter(SellStatement.class::isInstance)
                .map(SellStatement.class::cast)
                .filter(sale -> sale.goods().equals(order().goods()) && isSimultaneous(sale))
                .findFirst();
    }

    long leafOfSale() {
        return line.leaf() + ENTRIES_UNTIL_SALE;
    }

    /** The other partner, if the step is the transfer of a case off a pallet, which the brand must pack again before it can ship it. */
    Optional<String> nextPartner() {
        String packed = "";
        for (Statement next : (Iterable<Statement>) following()::iterator) {
            if (next instanceof PackGoodsStatement pack) {
                packed = pack.unit();
            } else if (!packed.isEmpty()) {
                return next instanceof ShipStatement ship
                                && ship.goods().equals(EventGoods.unit(packed))
                                && isSimultaneous(ship)
                        ? Optional.of(ship.to())
                        : Optional.empty();
            } else if (!(next instanceof ReceiveStatement) && !isOrderToItself(next, line.author())) {
                break;
            }
        }
        return Optional.empty();
    }

    private static boolean isOrderToItself(Statement statement, PartyId author) {
        return statement instanceof ShipStatement ship
                && ship.from().isPresent()
                && ship.to().equals(author.value());
    }

    private ShipStatement order() {
        return (ShipStatement) line.statement();
    }

    private boolean isSimultaneous(MovementStatement other) {
        return other.details().at().equals(order().details().at());
    }

    private Stream<Statement> following() {
        List<Statement> all = line.batch().statements();
        return all.subList(line.place() + 1, all.size()).stream();
    }
}
