package com.jitrace.app.goods.movement.command;

/** A step with goods that a user asks for; {@code MovementService} checks and records it. */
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
                CorrectGoods,
                CorrectRecord,
                TransferGoods,
                StepForPartner,
                NameLotCommand,
                RecordStep {}
