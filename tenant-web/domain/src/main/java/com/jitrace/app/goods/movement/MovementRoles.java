package com.jitrace.app.goods.movement;

import com.jitrace.app.goods.movement.command.CorrectGoodsCommand;
import com.jitrace.app.goods.movement.command.CorrectRecordCommand;
import com.jitrace.app.goods.movement.command.FillCasesCommand;
import com.jitrace.app.goods.movement.command.MovementCommand;
import com.jitrace.app.goods.movement.command.MovementOnBehalfCommand;
import com.jitrace.app.goods.movement.command.NameLotCommand;
import com.jitrace.app.goods.movement.command.PackGoodsCommand;
import com.jitrace.app.goods.movement.command.ReceiveGoodsCommand;
import com.jitrace.app.goods.movement.command.RecordStepCommand;
import com.jitrace.app.goods.movement.command.ReleaseAndPackCommand;
import com.jitrace.app.goods.movement.command.ReleaseGoodsCommand;
import com.jitrace.app.goods.movement.command.ReleaseRangeCommand;
import com.jitrace.app.goods.movement.command.ReturnGoodsCommand;
import com.jitrace.app.goods.movement.command.SellGoodsCommand;
import com.jitrace.app.goods.movement.command.ShipGoodsCommand;
import com.jitrace.app.goods.movement.command.SiteTransferCommand;
import com.jitrace.app.goods.movement.command.UnpackGoodsCommand;
import com.jitrace.app.organisation.account.AccessDeniedException;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.account.SignedInUser;
import com.jitrace.app.organisation.unitofwork.UnitOfWork;
import com.jitrace.chain.entry.AuthorisableAct;
import jakarta.enterprise.context.Dependent;
import jakarta.inject.Inject;

/** Which roles may record which act. */
@Dependent
public class MovementRoles {

    private final MovementQueries movementQueries;
    private final UnitOfWork unitOfWork;

    @Inject
    MovementRoles(MovementQueries movementQueries, UnitOfWork unitOfWork) {
        this.unitOfWork = unitOfWork;
        this.movementQueries = movementQueries;
    }

    /** For the signed-in user; call it outside transactions. */
    public boolean allow(AuthorisableAct act) {
        SignedInUser who = unitOfWork.user();
        return who.has(Role.BRAND_ADMIN)
                || who.has(Role.BRAND_USER)
                || switch (act) {
                    case SHIP, RECEIVE, PACK, OBSERVE, CANCEL -> who.has(Role.DISTRIBUTOR) || who.has(Role.SUPPLIER);
                    case SELL, RETURN -> who.has(Role.DISTRIBUTOR);
                    case UNPACK, CORRECT ->
                        who.has(Role.DISTRIBUTOR) || (who.has(Role.SUPPLIER) && isContractManufacturer());
                    case ASSEMBLE, DISASSEMBLE, DESTROY -> who.has(Role.SUPPLIER);
                    case RELEASE -> (who.has(Role.DISTRIBUTOR) || who.has(Role.SUPPLIER)) && isContractManufacturer();
                    default -> false;
                };
    }

    /** Whether the user may record steps for the brand's partners. */
    public static boolean allowForPartners(UnitOfWork unitOfWork) {
        return unitOfWork.user().has(Role.BRAND_ADMIN) || unitOfWork.user().has(Role.BRAND_USER);
    }

    private boolean isContractManufacturer() {
        return unitOfWork.readOnly(movementQueries::hasAuthorisationToRelease);
    }

    public void require(AuthorisableAct act) {
        if (!allow(act)) {
            throw new AccessDeniedException("your role does not allow this");
        }
    }

    void require(MovementCommand command) {
        require(act(command));
    }

    private static AuthorisableAct act(MovementCommand command) {
        return switch (command) {
            case MovementOnBehalfCommand(MovementCommand step) -> act(step);
            case ReleaseGoodsCommand release -> AuthorisableAct.RELEASE;
            case ReleaseRangeCommand release -> AuthorisableAct.RELEASE;
            case ReleaseAndPackCommand both -> AuthorisableAct.RELEASE;
            case NameLotCommand name -> AuthorisableAct.RELEASE;
            case PackGoodsCommand pack -> AuthorisableAct.PACK;
            case FillCasesCommand fill -> AuthorisableAct.PACK;
            case UnpackGoodsCommand unpack -> AuthorisableAct.UNPACK;
            case ShipGoodsCommand ship -> AuthorisableAct.SHIP;
            case SiteTransferCommand transfer -> AuthorisableAct.SHIP;
            case ReceiveGoodsCommand receive -> AuthorisableAct.RECEIVE;
            case SellGoodsCommand sell -> AuthorisableAct.SELL;
            case ReturnGoodsCommand back -> AuthorisableAct.RETURN;
            case RecordStepCommand step -> AuthorisableAct.OBSERVE;
            case CorrectRecordCommand correct -> AuthorisableAct.CORRECT;
            case CorrectGoodsCommand correct -> AuthorisableAct.CORRECT;
        };
    }
}
