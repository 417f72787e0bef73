/**
 * Takes a brand's question about a case to its partner's database, and the answer back.
 *
 * <p>casework → <b>question</b> → event log → the other side
 */
@NullMarked
package com.jitrace.app.channel.question;

import org.jspecify.annotations.NullMarked;
