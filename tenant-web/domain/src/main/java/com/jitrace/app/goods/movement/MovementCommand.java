package com.jitrace.app.goods.movement;

/** A step with goods that a user asks for; {@link RecordingMovements} checks and records it. */
public sealed interface MovementCommand
        permits ReleaseGoods,
                ReleaseRange,
                ShipGoods,
                ReceiveGoods,
                SellGoods,
                ReturnGoods,
                PackGoods,
                ReleaseAndPackGoods,
                FillCases,
                UnpackGoods,
                CorrectRecord {}
