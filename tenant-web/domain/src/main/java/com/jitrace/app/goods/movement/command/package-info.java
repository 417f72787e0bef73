/**
 * The steps with goods that a user can ask for, whatever the door.
 *
 * <p>page, API or file → <b>command</b> → movement
 */
@NullMarked
package com.jitrace.app.goods.movement.command;

import org.jspecify.annotations.NullMarked;
