package com.jitrace.chain.entry;

/** A statement about something that happened to goods. The author needs an authorisation for {@link #act}, unless it is the brand. */
public sealed interface GoodsEventStatement extends Statement
        permits MovementStatement, PackingStatement, AssemblyStatement, CountedPartsStatement {
    EventDetails details();

    /** The act that the author's authorisation must include. */
    AuthorisableAct act();
}
