package com.jitrace.chain.entry;

/** An event that is checked against authorisation, custody and the state of the goods, and added to their history. */
public sealed interface MovementStatement extends GoodsEventStatement
        permits ReleaseStatement,
                CommissionStatement,
                ShipStatement,
                ReceiveStatement,
                SellStatement,
                ReturnStatement,
                CancelStatement,
                DestroyStatement,
                ObserveStatement,
                CorrectStatement,
                AssignLotStatement {
    EventGoods goods();

    @Override
    default long touches() {
        return goods().touches();
    }
}
