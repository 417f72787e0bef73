package com.jitrace.chain.entry;

/** A statement of a party about its own products, lots, partners, authorisations, codes, keys or documents. */
public sealed interface Declaration extends Statement
        permits Product, Lot, Authorise, Revoke, Issue, KeyVeto, Admit, Note, OwnKeyChange, Countersign {}
