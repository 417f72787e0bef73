package com.jitrace.chain.entry;

/** A statement about the owner of an item. Any party may submit what an owner has signed; recoveries and disputes are for the brand alone. */
public sealed interface OwnershipStatement extends Statement
        permits OwnerClaimStatement,
                OwnerTransferStatement,
                OwnerSignedStatement,
                OwnerKeyRecoveryNoticeStatement,
                OwnerRecoveryStatement,
                DisputeStatement {
    ItemReference item();

    @Override
    default long touches() {
        return 1;
    }
}
